/** Lists and filters the tasks of a swarm, and runs commands in their containers. */
@NullMarked
package io.skep.swarm.task;

import org.jspecify.annotations.NullMarked;
