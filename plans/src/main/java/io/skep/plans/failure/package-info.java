/** Exceptions, classified by who must act on them. The command line maps each to an exit code. */
@NullMarked
package io.skep.plans.failure;

import org.jspecify.annotations.NullMarked;
