/** The text of the files that an editor has open, and positions in it. */
@NullMarked
package io.skep.cli.lsp.document;

import org.jspecify.annotations.NullMarked;
