/** Types shared by the node steps: the node document, the quorum, replica counts, engine outages and drain records. */
@NullMarked
package io.skep.swarm.node.model;

import org.jspecify.annotations.NullMarked;
