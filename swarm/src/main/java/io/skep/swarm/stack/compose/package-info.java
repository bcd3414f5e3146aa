/** Loads Compose files: interpolation, includes, extends, merging and schema validation. */
@NullMarked
package io.skep.swarm.stack.compose;

import org.jspecify.annotations.NullMarked;
