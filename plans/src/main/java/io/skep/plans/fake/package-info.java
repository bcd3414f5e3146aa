/** A clock that tests control. The test sources add an in-memory fleet and resource types to this package. */
@NullMarked
package io.skep.plans.fake;

import org.jspecify.annotations.NullMarked;
