/** The one place that orders outages. It works from the steps' effects, whatever kind of resource has them. Start at {@code OutageOrder}. */
@NullMarked
package io.skep.swarm.node.outage;

import org.jspecify.annotations.NullMarked;
