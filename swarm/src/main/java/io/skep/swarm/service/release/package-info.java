/** Releases of a stack or a service: what is kept of the last whole one, the rollback to it, and the hold that follows. */
@NullMarked
package io.skep.swarm.service.release;

import org.jspecify.annotations.NullMarked;
