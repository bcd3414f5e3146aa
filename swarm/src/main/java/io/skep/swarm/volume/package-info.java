/** The {@code volume} resource type: plans and checks volumes that are declared on a host, and cluster volumes. */
@NullMarked
package io.skep.swarm.volume;

import org.jspecify.annotations.NullMarked;
