/** Keeps a single task with its local data, although no {@code volume} block declares that data. */
@NullMarked
package io.skep.swarm.volume.implied;

import org.jspecify.annotations.NullMarked;
