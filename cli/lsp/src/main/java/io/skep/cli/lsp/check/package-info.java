/** Checks the topologies of the open files, and publishes their diagnostics. */
@NullMarked
package io.skep.cli.lsp.check;

import org.jspecify.annotations.NullMarked;
