/**
 * The model of the state: the managed resources, the journal entries that change them, and the interfaces to store and
 * lock them.
 */
@NullMarked
package io.skep.plans.core.state;

import org.jspecify.annotations.NullMarked;
