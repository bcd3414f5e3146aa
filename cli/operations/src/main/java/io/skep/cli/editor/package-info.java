/** What the language server shares with the command that starts it. */
@NullMarked
package io.skep.cli.editor;

import org.jspecify.annotations.NullMarked;
