/** Hosts: their drivers, logins, host keys, power and restarts. */
@NullMarked
package io.skep.cli.scenarios.hosts;

import org.jspecify.annotations.NullMarked;
