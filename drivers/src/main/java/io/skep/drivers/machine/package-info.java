/** Hosts made by the plugins of Docker Machine, docs/drivers/machine-plugins.md. */
@NullMarked
package io.skep.drivers.machine;

import org.jspecify.annotations.NullMarked;
