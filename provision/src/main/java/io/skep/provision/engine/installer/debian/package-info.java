/**
 * Installs Docker Engine on Debian and Ubuntu from the distribution's packages, Docker's packages or offline packages.
 */
@NullMarked
package io.skep.provision.engine.installer.debian;

import org.jspecify.annotations.NullMarked;
