/** Lists tasks, reads their logs, runs commands in them, and gives them their grace period when they stop. */
@NullMarked
package io.skep.swarm.service.task;

import org.jspecify.annotations.NullMarked;
