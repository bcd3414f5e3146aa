/** Reads the state, the swarm and the hosts for {@code skep ui}, each at its own interval. */
@NullMarked
package io.skep.cli.ui.watch;

import org.jspecify.annotations.NullMarked;
