/** The fixtures that scenarios share. A scenario extends {@code CommandFixture}, {@code FleetFixture} or {@code FakeFleetFixture}. */
@NullMarked
package io.skep.cli.scenarios.harness;

import org.jspecify.annotations.NullMarked;
