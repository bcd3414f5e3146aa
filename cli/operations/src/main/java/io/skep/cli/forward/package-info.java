/** Forwards ports of this machine to a service's task, for {@code skep forward}. */
@NullMarked
package io.skep.cli.forward;

import org.jspecify.annotations.NullMarked;
