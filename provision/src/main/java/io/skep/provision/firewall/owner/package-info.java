/** Reads what a firewall that skep does not manage, such as ufw or firewalld, does to a port. */
@NullMarked
package io.skep.provision.firewall.owner;

import org.jspecify.annotations.NullMarked;
