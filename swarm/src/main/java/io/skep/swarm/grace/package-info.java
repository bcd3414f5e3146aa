/** Gives a task that is asked to stop its whole grace period, before its engine, its machine or its volume is taken away. */
@NullMarked
package io.skep.swarm.grace;

import org.jspecify.annotations.NullMarked;
