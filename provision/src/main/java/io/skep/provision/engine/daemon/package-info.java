/** Reads and writes what an installed engine consists of on a host: daemon.json, service units, TLS files and users. */
@NullMarked
package io.skep.provision.engine.daemon;

import org.jspecify.annotations.NullMarked;
