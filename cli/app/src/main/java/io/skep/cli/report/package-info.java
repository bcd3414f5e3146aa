/** Reports a command's progress and result, as text or as JSON lines, and handles interrupts. */
@NullMarked
package io.skep.cli.report;

import org.jspecify.annotations.NullMarked;
