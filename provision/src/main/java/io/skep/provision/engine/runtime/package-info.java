/** The updates of containerd and runc, which skep holds together with the engine. */
@NullMarked
package io.skep.provision.engine.runtime;

import org.jspecify.annotations.NullMarked;
