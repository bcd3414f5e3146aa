/** Running independent reads at the same time. */
@NullMarked
package io.skep.plans.concurrent;

import org.jspecify.annotations.NullMarked;
