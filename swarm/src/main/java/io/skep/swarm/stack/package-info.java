/**
 * The {@code stack} block, which turns Compose files into networks, secrets, configs and services, named and labeled as
 * {@code docker stack deploy} would. The results are ordinary resources; this package never contacts a swarm.
 */
@NullMarked
package io.skep.swarm.stack;

import org.jspecify.annotations.NullMarked;
