/**
 * Parses the parts of OpenSSH's client configuration, ssh_config(5), that determine how to connect and log in to a
 * host.
 */
@NullMarked
package io.skep.drivers.generic.sshconfig;

import org.jspecify.annotations.NullMarked;
