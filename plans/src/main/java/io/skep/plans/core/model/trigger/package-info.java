/** Says which changes bring a hazard about, so that a risk that a cluster has already refuses no other plan. */
@NullMarked
package io.skep.plans.core.model.trigger;

import org.jspecify.annotations.NullMarked;
