/** Docker Engine by a script of the user's own. */
@NullMarked
package io.skep.provision.engine.installer.script;

import org.jspecify.annotations.NullMarked;
