/**
 * Read-only diagnostics for {@code skep doctor} and the preflight checks. Inspects each host and tests the swarm ports
 * between hosts.
 */
@NullMarked
package io.skep.provision.doctor;

import org.jspecify.annotations.NullMarked;
