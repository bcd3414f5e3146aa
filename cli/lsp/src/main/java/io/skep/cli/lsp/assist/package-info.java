/** Completion, hover, definitions, the outline and formatting. All but formatting work in a file that does not parse. */
@NullMarked
package io.skep.cli.lsp.assist;

import org.jspecify.annotations.NullMarked;
