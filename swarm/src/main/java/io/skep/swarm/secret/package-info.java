/**
 * Secrets and configs, which the swarm mounts into tasks as files. Their content is immutable, so changing it creates a
 * new object.
 */
@NullMarked
package io.skep.swarm.secret;

import org.jspecify.annotations.NullMarked;
