/** Installs Docker Engine with a user-supplied script. */
@NullMarked
package io.skep.provision.engine.installer.script;

import org.jspecify.annotations.NullMarked;
