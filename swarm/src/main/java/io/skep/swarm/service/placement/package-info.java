/** Predicts where the swarm's scheduler can place a service's tasks. */
@NullMarked
package io.skep.swarm.service.placement;

import org.jspecify.annotations.NullMarked;
