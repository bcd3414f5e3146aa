/** Parses image references, resolves them to digests and finds registry credentials. */
@NullMarked
package io.skep.swarm.image;

import org.jspecify.annotations.NullMarked;
