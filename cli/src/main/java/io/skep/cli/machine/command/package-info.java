/** One class for each of docker-machine's commands. */
@NullMarked
package io.skep.cli.machine.command;

import org.jspecify.annotations.NullMarked;
