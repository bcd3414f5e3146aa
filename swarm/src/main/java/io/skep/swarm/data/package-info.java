/** Volumes that are declared on a host: their services' placement, and how their data is moved, restored and removed. */
@NullMarked
package io.skep.swarm.data;

import org.jspecify.annotations.NullMarked;
