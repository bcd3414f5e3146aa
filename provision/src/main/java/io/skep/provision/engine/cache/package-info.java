/** Caches engine packages on the machine that runs skep, for hosts that reach it faster than their mirror. */
@NullMarked
package io.skep.provision.engine.cache;

import org.jspecify.annotations.NullMarked;
