/** Waits for a service to converge, and explains why it did not. */
@NullMarked
package io.skep.swarm.service.rollout;

import org.jspecify.annotations.NullMarked;
