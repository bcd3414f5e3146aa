/** The {@code generic} driver, which adopts existing machines over SSH. It never creates or destroys a machine. */
@NullMarked
package io.skep.drivers.generic;

import org.jspecify.annotations.NullMarked;
