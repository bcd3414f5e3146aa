/** What the node steps share: the node document, the quorum and replica counts. */
@NullMarked
package io.skep.swarm.node.model;

import org.jspecify.annotations.NullMarked;
