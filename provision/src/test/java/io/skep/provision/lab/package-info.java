/** Real hosts for tests: containers that run systemd and an SSH server on the local Docker Engine. */
@NullMarked
package io.skep.provision.lab;

import org.jspecify.annotations.NullMarked;
