/** What the resource types of services, networks, volumes, secrets and configs have in common. */
@NullMarked
package io.skep.swarm.object;

import org.jspecify.annotations.NullMarked;
