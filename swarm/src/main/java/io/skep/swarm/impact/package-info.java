/** Forecasts what a plan or an engine outage may do to running tasks and to their data. */
@NullMarked
package io.skep.swarm.impact;

import org.jspecify.annotations.NullMarked;
