/** The subset of Go's gob encoding that Docker Machine plugins use. */
@NullMarked
package io.skep.drivers.machine.gob;

import org.jspecify.annotations.NullMarked;
