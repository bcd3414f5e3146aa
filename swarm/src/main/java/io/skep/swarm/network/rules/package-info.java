/** Checks a plan's subnets, and the users of the networks that it replaces. */
@NullMarked
package io.skep.swarm.network.rules;

import org.jspecify.annotations.NullMarked;
