/** skep's guarantees, each as an invariant that is checked after a run on a simulated fleet. */
@NullMarked
package io.skep.cli.scenarios.invariants;

import org.jspecify.annotations.NullMarked;
