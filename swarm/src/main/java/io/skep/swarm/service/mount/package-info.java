/** What a service mounts, as placement, rollouts and the impact read it, without changing a volume. */
@NullMarked
package io.skep.swarm.service.mount;

import org.jspecify.annotations.NullMarked;
