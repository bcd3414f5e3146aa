/** A machine's engine: its flags, its version, how it is installed and how it is reached. */
@NullMarked
package io.skep.cli.machine.host.engine;

import org.jspecify.annotations.NullMarked;
