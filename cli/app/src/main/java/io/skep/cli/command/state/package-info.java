/** Commands that inspect and modify the state, its lock and its workspaces. */
@NullMarked
package io.skep.cli.command.state;

import org.jspecify.annotations.NullMarked;
