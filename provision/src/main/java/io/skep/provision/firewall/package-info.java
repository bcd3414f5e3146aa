/** A host's firewall: an nftables table that admits the swarm's members and the configured sources. */
@NullMarked
package io.skep.provision.firewall;

import org.jspecify.annotations.NullMarked;
