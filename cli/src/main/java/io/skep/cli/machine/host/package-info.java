/** Runs machines on the Driver API, with one mapping per docker-machine driver, and provisions their engines. */
@NullMarked
package io.skep.cli.machine.host;

import org.jspecify.annotations.NullMarked;
