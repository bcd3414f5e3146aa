/** Adopts the Docker Engine that ships with Flatcar Container Linux. */
@NullMarked
package io.skep.provision.engine.installer.flatcar;

import org.jspecify.annotations.NullMarked;
