/**
 * The {@code EngineInstaller} interface and the code that its implementations share. Each installer is in a subpackage.
 */
@NullMarked
package io.skep.provision.engine.installer;

import org.jspecify.annotations.NullMarked;
