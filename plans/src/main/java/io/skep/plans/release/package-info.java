/** What the state records about the releases of each stack. */
@NullMarked
package io.skep.plans.release;

import org.jspecify.annotations.NullMarked;
