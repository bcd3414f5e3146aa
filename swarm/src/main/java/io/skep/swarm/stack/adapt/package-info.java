/** Derives the equivalents in a swarm of what a file for {@code docker compose} says, each time that a stack is read. */
@NullMarked
package io.skep.swarm.stack.adapt;

import org.jspecify.annotations.NullMarked;
