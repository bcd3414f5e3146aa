/** Health checks that need both the hosts and the swarm, for {@code status} and {@code doctor}. */
@NullMarked
package io.skep.cli.health;

import org.jspecify.annotations.NullMarked;
