/** The driver that provisions hosts through Docker Machine plugins. See docs/drivers/machine-plugins.md. */
@NullMarked
package io.skep.drivers.machine;

import org.jspecify.annotations.NullMarked;
