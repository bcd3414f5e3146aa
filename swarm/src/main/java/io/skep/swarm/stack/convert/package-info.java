/** Converts a loaded Compose model into services, networks, secrets and configs. */
@NullMarked
package io.skep.swarm.stack.convert;

import org.jspecify.annotations.NullMarked;
