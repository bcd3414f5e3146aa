/**
 * Rules that order the steps of a swarm plan and report unsafe plans as errors or warnings. The rules perform no I/O.
 */
@NullMarked
package io.skep.swarm.rules;

import org.jspecify.annotations.NullMarked;
