/** The driver that provisions hosts through Docker Machine plugins. See docs/drivers/other-clouds.md. */
@NullMarked
package io.skep.drivers.machine;

import org.jspecify.annotations.NullMarked;
