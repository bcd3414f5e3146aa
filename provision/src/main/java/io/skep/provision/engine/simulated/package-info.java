/** The engine of a simulated host, driven by the same commands as a real one. */
@NullMarked
package io.skep.provision.engine.simulated;

import org.jspecify.annotations.NullMarked;
