/** Orders and checks the changes of the swarm and its nodes, and the other steps around them. */
@NullMarked
package io.skep.swarm.cluster.rules;

import org.jspecify.annotations.NullMarked;
