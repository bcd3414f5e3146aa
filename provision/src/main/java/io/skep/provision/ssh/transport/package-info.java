/** Opens, pools and reopens SSH connections, directly or through jump hosts. */
@NullMarked
package io.skep.provision.ssh.transport;

import org.jspecify.annotations.NullMarked;
