/**
 * The driver for Google Compute Engine. {@code GoogleDriver} is the only public type, and it loads the Google SDK on
 * first use.
 */
@NullMarked
package io.skep.drivers.google;

import org.jspecify.annotations.NullMarked;
