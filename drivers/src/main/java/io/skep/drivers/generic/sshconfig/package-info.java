/** OpenSSH's client configuration, ssh_config(5), as far as it says where and as whom a host is reached. */
@NullMarked
package io.skep.drivers.generic.sshconfig;

import org.jspecify.annotations.NullMarked;
