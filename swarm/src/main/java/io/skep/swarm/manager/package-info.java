/** Finds a manager that responds, and has the records through which all subjects read nodes and the swarm. */
@NullMarked
package io.skep.swarm.manager;

import org.jspecify.annotations.NullMarked;
