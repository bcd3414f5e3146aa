/** What steps do to the running world. The order of outages, the impact and the checks of a plan are computed from it. */
@NullMarked
package io.skep.plans.effect;

import org.jspecify.annotations.NullMarked;
