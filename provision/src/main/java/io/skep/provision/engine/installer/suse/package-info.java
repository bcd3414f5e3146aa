/** Installs Docker Engine from SUSE and openSUSE packages. */
@NullMarked
package io.skep.provision.engine.installer.suse;

import org.jspecify.annotations.NullMarked;
