/** What {@code skep adopt} works out: which VM is which node, the files for a running swarm, and what the user should know. */
@NullMarked
package io.skep.cli.takeover;

import org.jspecify.annotations.NullMarked;
