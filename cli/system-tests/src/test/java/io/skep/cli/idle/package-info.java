/**
 * A variant of skep whose steps do nothing, so that a benchmark measures only the bookkeeping: planning, journaling,
 * storing the state and printing.
 */
@NullMarked
package io.skep.cli.idle;

import org.jspecify.annotations.NullMarked;
