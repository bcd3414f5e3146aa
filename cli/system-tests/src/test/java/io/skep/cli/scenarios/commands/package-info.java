/** The command line as a whole, and the commands that inspect or operate a cluster. */
@NullMarked
package io.skep.cli.scenarios.commands;

import org.jspecify.annotations.NullMarked;
