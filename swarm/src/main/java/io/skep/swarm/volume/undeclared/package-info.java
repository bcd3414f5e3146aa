/** Warns about data in volumes that the topology does not declare. */
@NullMarked
package io.skep.swarm.volume.undeclared;

import org.jspecify.annotations.NullMarked;
