/** The CPU and memory that tasks and nodes use. */
@NullMarked
package io.skep.swarm.usage;

import org.jspecify.annotations.NullMarked;
