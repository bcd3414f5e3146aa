/** Generates what other tools need to reach the hosts: an OpenSSH configuration and Docker contexts. */
@NullMarked
package io.skep.cli.access;

import org.jspecify.annotations.NullMarked;
