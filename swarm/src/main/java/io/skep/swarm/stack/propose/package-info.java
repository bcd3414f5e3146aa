/** Proposes the stack and the volumes for a Compose project, for {@code skep init -compose}. Writes no file. */
@NullMarked
package io.skep.swarm.stack.propose;

import org.jspecify.annotations.NullMarked;
