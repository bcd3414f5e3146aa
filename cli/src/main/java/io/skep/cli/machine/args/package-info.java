/** Flag parsing, errors and exit codes of the docker-machine command line. */
@NullMarked
package io.skep.cli.machine.args;

import org.jspecify.annotations.NullMarked;
