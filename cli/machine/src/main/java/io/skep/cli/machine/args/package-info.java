/** Parses the arguments of docker-machine's commands, and defines the errors that all commands share. */
@NullMarked
package io.skep.cli.machine.args;

import org.jspecify.annotations.NullMarked;
