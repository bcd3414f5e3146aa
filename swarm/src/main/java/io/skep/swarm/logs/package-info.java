/** Reads and parses the logs of a service's tasks. */
@NullMarked
package io.skep.swarm.logs;

import org.jspecify.annotations.NullMarked;
