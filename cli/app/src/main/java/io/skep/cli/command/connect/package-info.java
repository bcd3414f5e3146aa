/** Commands that connect to hosts and engines: ssh, scp, exec, env, config and context. */
@NullMarked
package io.skep.cli.command.connect;

import org.jspecify.annotations.NullMarked;
