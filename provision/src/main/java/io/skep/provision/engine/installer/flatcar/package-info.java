/** Docker Engine as a part of Flatcar Container Linux. */
@NullMarked
package io.skep.provision.engine.installer.flatcar;

import org.jspecify.annotations.NullMarked;
