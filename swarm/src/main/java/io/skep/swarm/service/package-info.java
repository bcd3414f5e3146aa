/**
 * The {@code service} resource type: validating, creating, updating, importing, rebalancing and removing swarm
 * services.
 */
@NullMarked
package io.skep.swarm.service;

import org.jspecify.annotations.NullMarked;
