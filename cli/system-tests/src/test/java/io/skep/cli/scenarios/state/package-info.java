/** The state: its commands, backends, history, encryption and workspaces. */
@NullMarked
package io.skep.cli.scenarios.state;

import org.jspecify.annotations.NullMarked;
