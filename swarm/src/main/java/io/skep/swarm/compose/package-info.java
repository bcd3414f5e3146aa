/** Loads Compose files: interpolation, includes, extends, merging and schema validation. */
@NullMarked
package io.skep.swarm.compose;

import org.jspecify.annotations.NullMarked;
