/** An in-memory driver for simulated fleets and for the tests of other modules. */
@NullMarked
package io.skep.drivers.fake;

import org.jspecify.annotations.NullMarked;
