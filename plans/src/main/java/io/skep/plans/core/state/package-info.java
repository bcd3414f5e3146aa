/** What skep owns: a snapshot plus the journal written since, guarded by a lock. */
@NullMarked
package io.skep.plans.core.state;

import org.jspecify.annotations.NullMarked;
