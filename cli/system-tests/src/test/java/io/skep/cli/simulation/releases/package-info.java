/** Runs random releases and rollbacks of one stack through the command line, and judges them by the simulated swarm. */
@NullMarked
package io.skep.cli.simulation.releases;

import org.jspecify.annotations.NullMarked;
