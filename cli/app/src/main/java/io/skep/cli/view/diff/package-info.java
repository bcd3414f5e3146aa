/** Renders values and the differences between them. */
@NullMarked
package io.skep.cli.view.diff;

import org.jspecify.annotations.NullMarked;
