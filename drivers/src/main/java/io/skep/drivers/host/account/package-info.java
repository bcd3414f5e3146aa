/** Asks the clouds whether they can create a plan's new hosts. */
@NullMarked
package io.skep.drivers.host.account;

import org.jspecify.annotations.NullMarked;
