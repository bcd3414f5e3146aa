/** Reads the health of a swarm: nodes, quorum, services, address usage and certificates. Makes no changes. */
@NullMarked
package io.skep.swarm.health;

import org.jspecify.annotations.NullMarked;
