/** Docker Engine from the packages of Arch Linux. */
@NullMarked
package io.skep.provision.engine.installer.arch;

import org.jspecify.annotations.NullMarked;
