/**
 * Disaster recovery for a swarm: backup, restore, and forcing a new cluster from the manager with the most up-to-date
 * Raft log.
 */
@NullMarked
package io.skep.swarm.cluster.recovery;

import org.jspecify.annotations.NullMarked;
