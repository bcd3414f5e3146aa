/** Installs Docker Engine from a static binary archive on any Linux system with systemd. */
@NullMarked
package io.skep.provision.engine.installer.binaries;

import org.jspecify.annotations.NullMarked;
