/** Errors and warnings with source locations, and their rendering. */
@NullMarked
package io.skep.plans.hcl.diagnostic;

import org.jspecify.annotations.NullMarked;
