/** The dependency graph of a topology or a plan, ready to be rendered. */
@NullMarked
package io.skep.plans.core.graph;

import org.jspecify.annotations.NullMarked;
