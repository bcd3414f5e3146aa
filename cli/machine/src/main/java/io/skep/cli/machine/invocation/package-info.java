/** A running docker-machine command: its arguments, its help and its prompts. */
@NullMarked
package io.skep.cli.machine.invocation;

import org.jspecify.annotations.NullMarked;
