/** Lists, digests and packs the files of a build context. */
@NullMarked
package io.skep.swarm.build.context;

import org.jspecify.annotations.NullMarked;
