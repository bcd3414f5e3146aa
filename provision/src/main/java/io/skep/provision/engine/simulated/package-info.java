/** Simulates the engine of a host, driven by the same commands as a real engine. */
@NullMarked
package io.skep.provision.engine.simulated;

import org.jspecify.annotations.NullMarked;
