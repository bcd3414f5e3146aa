/** Checks a plan's finished graph against the guarantees. The checks use only the steps' effects and edges, and no ordering rule. */
@NullMarked
package io.skep.swarm.node.verify;

import org.jspecify.annotations.NullMarked;
