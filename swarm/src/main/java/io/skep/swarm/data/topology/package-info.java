/** What declared volumes add to a topology: the constraints of their services, and the programs on the hosts. */
@NullMarked
package io.skep.swarm.data.topology;

import org.jspecify.annotations.NullMarked;
