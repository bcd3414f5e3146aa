/** The simulated fleet: in-memory hosts, engines and swarms that the real planner and executor run against. */
@NullMarked
package io.skep.cli.simulation;

import org.jspecify.annotations.NullMarked;
