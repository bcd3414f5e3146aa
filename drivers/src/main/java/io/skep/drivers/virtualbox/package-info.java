/** The {@code virtualbox} driver. Its hosts are VirtualBox virtual machines on the machine that runs skep. */
@NullMarked
package io.skep.drivers.virtualbox;

import org.jspecify.annotations.NullMarked;
