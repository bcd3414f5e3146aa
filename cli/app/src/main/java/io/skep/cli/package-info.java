/**
 * The entry point of the command line: argument handling, help, and the mapping of exceptions to exit codes. The {@code
 * cli} module is the only one that prints, and the only one that wires the other modules together.
 */
@NullMarked
package io.skep.cli;

import org.jspecify.annotations.NullMarked;
