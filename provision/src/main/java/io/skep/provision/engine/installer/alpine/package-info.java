/** Docker Engine from the packages of Alpine Linux. */
@NullMarked
package io.skep.provision.engine.installer.alpine;

import org.jspecify.annotations.NullMarked;
