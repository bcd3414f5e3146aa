/** Lists, digests and packs the files of a build context. */
@NullMarked
package io.skep.swarm.image.context;

import org.jspecify.annotations.NullMarked;
