/** The driver for Hetzner Cloud. */
@NullMarked
package io.skep.drivers.hetzner;

import org.jspecify.annotations.NullMarked;
