/** Supporting commands, such as fmt, test, explain, bundle and completion. */
@NullMarked
package io.skep.cli.command.tools;

import org.jspecify.annotations.NullMarked;
