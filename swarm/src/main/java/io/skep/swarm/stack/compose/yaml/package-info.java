/** The YAML tree of a Compose file, with source locations. */
@NullMarked
package io.skep.swarm.stack.compose.yaml;

import org.jspecify.annotations.NullMarked;
