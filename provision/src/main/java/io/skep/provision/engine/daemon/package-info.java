/**
 * Reads and writes the configuration of an installed engine ({@code daemon.json}, service units, TLS files and users),
 * reads its status and controls its service.
 */
@NullMarked
package io.skep.provision.engine.daemon;

import org.jspecify.annotations.NullMarked;
