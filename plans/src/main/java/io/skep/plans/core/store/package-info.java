/**
 * Stores a state in any backend: serialization of snapshots and journals, locking, history, salvage and shared keys.
 */
@NullMarked
package io.skep.plans.core.store;

import org.jspecify.annotations.NullMarked;
