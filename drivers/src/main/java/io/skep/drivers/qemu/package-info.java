/** The {@code qemu} driver. Its hosts are QEMU virtual machines on the machine that runs skep. */
@NullMarked
package io.skep.drivers.qemu;

import org.jspecify.annotations.NullMarked;
