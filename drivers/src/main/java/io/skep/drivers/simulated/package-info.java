/**
 * The {@code simulated} driver. Its hosts exist only in a simulation, so that any topology can be tried without real
 * machines.
 */
@NullMarked
package io.skep.drivers.simulated;

import org.jspecify.annotations.NullMarked;
