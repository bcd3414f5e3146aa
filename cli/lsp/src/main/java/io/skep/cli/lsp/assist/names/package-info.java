/** The names that can stand at a place in a file, with their documentation and declarations. Nothing is evaluated. */
@NullMarked
package io.skep.cli.lsp.assist.names;

import org.jspecify.annotations.NullMarked;
