/** The rules that admit only members to the swarm's ports, on a host that has no firewall block. */
@NullMarked
package io.skep.provision.firewall.swarm;

import org.jspecify.annotations.NullMarked;
