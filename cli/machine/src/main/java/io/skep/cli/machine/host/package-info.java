/**
 * Manages machines through skep's Driver API, with one mapping for each docker-machine driver, and provisions their
 * engines.
 */
@NullMarked
package io.skep.cli.machine.host;

import org.jspecify.annotations.NullMarked;
