/** The interface of engine installers and what they share. Each installer is a package below this one. */
@NullMarked
package io.skep.provision.engine.installer;

import org.jspecify.annotations.NullMarked;
