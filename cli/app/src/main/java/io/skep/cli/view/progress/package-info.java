/** Displays the progress of a refresh or an apply: live, as plain lines, or as JSON lines. */
@NullMarked
package io.skep.cli.view.progress;

import org.jspecify.annotations.NullMarked;
