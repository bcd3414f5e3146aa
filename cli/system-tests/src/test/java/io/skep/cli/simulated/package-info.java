/**
 * End-to-end tests of skep on simulated fleets. They kill the process at every possible point, inject random faults,
 * and check the invariants after every run.
 */
@NullMarked
package io.skep.cli.simulated;

import org.jspecify.annotations.NullMarked;
