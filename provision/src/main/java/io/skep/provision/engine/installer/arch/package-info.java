/** Installs Docker Engine from Arch Linux packages. */
@NullMarked
package io.skep.provision.engine.installer.arch;

import org.jspecify.annotations.NullMarked;
