/** Finds a manager that responds, and reads each host's swarm membership. */
@NullMarked
package io.skep.swarm.manager;

import org.jspecify.annotations.NullMarked;
