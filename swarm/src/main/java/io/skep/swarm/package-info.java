/**
 * The entry point of the swarm module, which manages a cluster through the Docker Engine API. The subpackages implement
 * nodes, networks, services and the rules that order their steps.
 */
@NullMarked
package io.skep.swarm;

import org.jspecify.annotations.NullMarked;
