/** Reads what an apply touches, before and after it, and compares the difference with the plan's impact. */
@NullMarked
package io.skep.cli.readback;

import org.jspecify.annotations.NullMarked;
