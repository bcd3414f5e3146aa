/** Deals with the hosts that a lost state has left behind. */
@NullMarked
package io.skep.drivers.host.orphan;

import org.jspecify.annotations.NullMarked;
