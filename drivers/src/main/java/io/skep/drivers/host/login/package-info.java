/** The rotation of the SSH keys that skep generates to log in to hosts. */
@NullMarked
package io.skep.drivers.host.login;

import org.jspecify.annotations.NullMarked;
