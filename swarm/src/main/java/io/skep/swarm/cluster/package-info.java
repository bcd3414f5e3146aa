/**
 * The {@code swarm} resource: its schema and validation, initialization on the first manager, settings, certificate
 * authority and credential rotation.
 */
@NullMarked
package io.skep.swarm.cluster;

import org.jspecify.annotations.NullMarked;
