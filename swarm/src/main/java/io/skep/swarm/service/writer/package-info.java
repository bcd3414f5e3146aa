/** Keeps a new task from starting while an old one still writes to the same local data. */
@NullMarked
package io.skep.swarm.service.writer;

import org.jspecify.annotations.NullMarked;
