/** One contract for the Engine API of a swarm, which both the simulated swarm and a real one must meet. */
@NullMarked
package io.skep.cli.contract;

import org.jspecify.annotations.NullMarked;
