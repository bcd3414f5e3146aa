/** The driver API. A driver creates, finds and destroys hosts of one kind, and returns an SSH endpoint for each. */
@NullMarked
package io.skep.drivers;

import org.jspecify.annotations.NullMarked;
