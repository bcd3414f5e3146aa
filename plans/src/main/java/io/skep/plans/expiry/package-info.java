/** The time after which {@code skep destroy -expired} destroys a topology. */
@NullMarked
package io.skep.plans.expiry;

import org.jspecify.annotations.NullMarked;
