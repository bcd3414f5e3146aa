/** What overlay networks need of a host: a gateway bridge, free address ranges and gossip with its peers. */
@NullMarked
package io.skep.swarm.network.host;

import org.jspecify.annotations.NullMarked;
