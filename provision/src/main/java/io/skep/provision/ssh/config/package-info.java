/** Generates an OpenSSH configuration that reaches hosts the way skep does. */
@NullMarked
package io.skep.provision.ssh.config;

import org.jspecify.annotations.NullMarked;
