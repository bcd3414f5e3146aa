/** The implementations of docker-machine's commands, and the types that they share. */
@NullMarked
package io.skep.cli.machine.command;

import org.jspecify.annotations.NullMarked;
