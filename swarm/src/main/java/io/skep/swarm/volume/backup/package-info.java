/** What a plan owes to the backups of declared volumes: a last one in time, and word of the snapshots that it lets go. */
@NullMarked
package io.skep.swarm.volume.backup;

import org.jspecify.annotations.NullMarked;
