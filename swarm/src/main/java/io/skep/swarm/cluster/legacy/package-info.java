/**
 * Legacy (standalone) Swarm, which predates swarm mode: a manager and agents that run as containers, as docker-machine
 * created them.
 */
@NullMarked
package io.skep.swarm.cluster.legacy;

import org.jspecify.annotations.NullMarked;
