/** Maps a service's attributes to and from the Engine API's service spec. */
@NullMarked
package io.skep.swarm.service.spec;

import org.jspecify.annotations.NullMarked;
