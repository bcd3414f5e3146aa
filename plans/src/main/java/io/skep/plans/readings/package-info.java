/** Lets a plan, its preflight checks and its steps share what they have read from the hosts. */
@NullMarked
package io.skep.plans.readings;

import org.jspecify.annotations.NullMarked;
