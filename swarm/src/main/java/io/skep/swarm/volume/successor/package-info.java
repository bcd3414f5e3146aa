/** Refuses an edit after which a service would start without the data that it, or its predecessor, has mounted. */
@NullMarked
package io.skep.swarm.volume.successor;

import org.jspecify.annotations.NullMarked;
