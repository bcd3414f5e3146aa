/** Seeded runs with faults, and kills at every write. Each run is checked against the invariants. */
@NullMarked
package io.skep.cli.scenarios.random;

import org.jspecify.annotations.NullMarked;
