/** The language server: its connection, and the requests and notifications that it answers. */
@NullMarked
package io.skep.cli.lsp;

import org.jspecify.annotations.NullMarked;
