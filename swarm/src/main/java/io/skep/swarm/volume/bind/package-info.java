/** The paths on the nodes that services mount, and the host settings that provide them. */
@NullMarked
package io.skep.swarm.volume.bind;

import org.jspecify.annotations.NullMarked;
