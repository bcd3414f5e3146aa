/** Skep with steps that do nothing, so that what is left to measure is its bookkeeping. */
@NullMarked
package io.skep.cli.idle;

import org.jspecify.annotations.NullMarked;
