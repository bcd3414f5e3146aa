/** SSH authentication and host key verification. */
@NullMarked
package io.skep.provision.ssh.auth;

import org.jspecify.annotations.NullMarked;
