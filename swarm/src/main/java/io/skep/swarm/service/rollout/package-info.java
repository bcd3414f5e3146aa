/** Waits for a service to converge or for a scheduled run to end, and explains a failure. */
@NullMarked
package io.skep.swarm.service.rollout;

import org.jspecify.annotations.NullMarked;
