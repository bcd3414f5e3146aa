/** Low-level output: terminal detection, colors, tables, JSON, escaping and exit codes. */
@NullMarked
package io.skep.cli.terminal;

import org.jspecify.annotations.NullMarked;
