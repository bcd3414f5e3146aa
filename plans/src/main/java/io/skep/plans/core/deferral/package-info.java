/** Decides which changes must wait for a host that does not answer, and records what a plan leaves out. */
@NullMarked
package io.skep.plans.core.deferral;

import org.jspecify.annotations.NullMarked;
