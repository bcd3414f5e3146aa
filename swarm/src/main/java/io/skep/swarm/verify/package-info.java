/** Checks a plan's finished graph against the guarantees. It knows the steps' effects and their edges, but no ordering rule. */
@NullMarked
package io.skep.swarm.verify;

import org.jspecify.annotations.NullMarked;
