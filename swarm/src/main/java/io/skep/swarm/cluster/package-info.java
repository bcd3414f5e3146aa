/** The swarm as a whole: its resource, its initialization, its certificate authority and its preflight checks. */
@NullMarked
package io.skep.swarm.cluster;

import org.jspecify.annotations.NullMarked;
