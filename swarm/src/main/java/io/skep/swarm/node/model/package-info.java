/** What the steps of nodes share: a host's identity in a swarm, the quorum, replica counts and drain records. */
@NullMarked
package io.skep.swarm.node.model;

import org.jspecify.annotations.NullMarked;
