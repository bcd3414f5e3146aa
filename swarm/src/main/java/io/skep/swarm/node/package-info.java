/**
 * The {@code node} resource, which is a host's membership in the swarm. Refreshes and imports nodes, and plans joins,
 * updates, promotions, demotions and removals without losing quorum.
 */
@NullMarked
package io.skep.swarm.node;

import org.jspecify.annotations.NullMarked;
