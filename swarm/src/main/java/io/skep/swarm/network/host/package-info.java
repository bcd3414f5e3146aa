/** The networks that a host is on, and the address pool that stays clear of them. */
@NullMarked
package io.skep.swarm.network.host;

import org.jspecify.annotations.NullMarked;
