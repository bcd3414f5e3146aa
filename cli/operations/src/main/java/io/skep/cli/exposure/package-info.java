/** Keeps ports from strangers where that takes facts about both the hosts and the swarm. */
@NullMarked
package io.skep.cli.exposure;

import org.jspecify.annotations.NullMarked;
