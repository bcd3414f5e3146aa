/** Moves tasks off a node without losing replicas, and checks the node when it returns. */
@NullMarked
package io.skep.swarm.node.drain;

import org.jspecify.annotations.NullMarked;
