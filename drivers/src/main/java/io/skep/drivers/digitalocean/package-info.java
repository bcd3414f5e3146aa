/** The driver for DigitalOcean. It provisions hosts as Droplets through version 2 of the public API. */
@NullMarked
package io.skep.drivers.digitalocean;

import org.jspecify.annotations.NullMarked;
