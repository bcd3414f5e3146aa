/** Docker Engine from the packages of SUSE and openSUSE. */
@NullMarked
package io.skep.provision.engine.installer.suse;

import org.jspecify.annotations.NullMarked;
