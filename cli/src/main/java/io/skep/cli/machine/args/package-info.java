/** Parses the arguments of docker-machine's commands. */
@NullMarked
package io.skep.cli.machine.args;

import org.jspecify.annotations.NullMarked;
