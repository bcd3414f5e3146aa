/**
 * Paces the connections to a host's SSH port, so that a firewall's limit on new connections lets them through. The entry
 * point is {@link io.skep.plans.pace.ConnectionPace}.
 */
@NullMarked
package io.skep.plans.pace;

import org.jspecify.annotations.NullMarked;
