/** Persistence and fault injection, shared by the simulations of all modules. */
@NullMarked
package io.skep.plans.simulated;

import org.jspecify.annotations.NullMarked;
