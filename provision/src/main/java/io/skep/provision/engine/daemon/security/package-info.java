/** Who may use an engine, and the settings that harden it. */
@NullMarked
package io.skep.provision.engine.daemon.security;

import org.jspecify.annotations.NullMarked;
