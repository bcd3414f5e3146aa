/** In-memory fakes of Docker Engine and a swarm, for tests of this module and of the modules that depend on it. */
@NullMarked
package io.skep.swarm.fake;

import org.jspecify.annotations.NullMarked;
