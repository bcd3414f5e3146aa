/** Installs Docker Engine with dnf or yum, from the distribution's packages or from Docker's. */
@NullMarked
package io.skep.provision.engine.installer.rpm;

import org.jspecify.annotations.NullMarked;
