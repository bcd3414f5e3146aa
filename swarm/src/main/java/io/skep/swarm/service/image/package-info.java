/** Gets the images of services to the nodes that may run them, and keeps them there. */
@NullMarked
package io.skep.swarm.service.image;

import org.jspecify.annotations.NullMarked;
