/** Reads resources from the real infrastructure, in parallel and without changing anything. */
@NullMarked
package io.skep.plans.core.refresh;

import org.jspecify.annotations.NullMarked;
