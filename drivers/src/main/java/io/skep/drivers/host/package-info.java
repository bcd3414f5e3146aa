/** The host resource type, which turns any driver into plan steps. */
@NullMarked
package io.skep.drivers.host;

import org.jspecify.annotations.NullMarked;
