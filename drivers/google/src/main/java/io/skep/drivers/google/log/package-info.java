/** Connects Google's SDK to the debug log. */
@NullMarked
package io.skep.drivers.google.log;

import org.jspecify.annotations.NullMarked;
