/** From wanted, recorded and seen to a plan: changes for eyes, ordered steps for hands. */
@NullMarked
package io.skep.plans.core.plan;

import org.jspecify.annotations.NullMarked;
