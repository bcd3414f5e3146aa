/** The swarm and its nodes: joining, draining, replacing, adopting and tearing down. */
@NullMarked
package io.skep.cli.scenarios.cluster;

import org.jspecify.annotations.NullMarked;
