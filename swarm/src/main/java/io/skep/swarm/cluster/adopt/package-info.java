/** Reads a swarm that skep did not create and describes it as a topology, for {@code skep adopt}. Read-only. */
@NullMarked
package io.skep.swarm.cluster.adopt;

import org.jspecify.annotations.NullMarked;
