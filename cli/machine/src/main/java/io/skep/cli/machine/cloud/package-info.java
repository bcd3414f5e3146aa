/**
 * Describes Docker Machine's cloud drivers in terms of skep's own: their flags, their fields in {@code config.json} and
 * their credentials.
 */
@NullMarked
package io.skep.cli.machine.cloud;

import org.jspecify.annotations.NullMarked;
