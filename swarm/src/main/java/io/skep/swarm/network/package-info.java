/** The {@code network} and {@code config_network} resource types, with their schemas, validation and steps. */
@NullMarked
package io.skep.swarm.network;

import org.jspecify.annotations.NullMarked;
