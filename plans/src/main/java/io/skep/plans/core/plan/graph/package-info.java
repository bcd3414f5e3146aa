/** Builds the graph of a plan's steps, and applies the ordering rules to it. */
@NullMarked
package io.skep.plans.core.plan.graph;

import org.jspecify.annotations.NullMarked;
