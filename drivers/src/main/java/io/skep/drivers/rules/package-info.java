/** Plan rules that validate the hosts of a topology against each other and against the swarm's settings. */
@NullMarked
package io.skep.drivers.rules;

import org.jspecify.annotations.NullMarked;
