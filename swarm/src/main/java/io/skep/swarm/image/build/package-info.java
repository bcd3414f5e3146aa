/** Builds images from source and keeps them on the nodes that may run them, without a registry. */
@NullMarked
package io.skep.swarm.image.build;

import org.jspecify.annotations.NullMarked;
