/** Installs Docker Engine from Alpine Linux packages. */
@NullMarked
package io.skep.provision.engine.installer.alpine;

import org.jspecify.annotations.NullMarked;
