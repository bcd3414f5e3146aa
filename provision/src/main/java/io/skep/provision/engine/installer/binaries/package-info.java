/** Docker Engine from an archive of its programs, for any Linux with systemd. */
@NullMarked
package io.skep.provision.engine.installer.binaries;

import org.jspecify.annotations.NullMarked;
