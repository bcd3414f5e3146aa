/** The structure of a file that may be half typed, and what the cursor is on. It knows no block or field by name. */
@NullMarked
package io.skep.cli.lsp.assist.sketch;

import org.jspecify.annotations.NullMarked;
