/** What {@code skep status} shows on a terminal, and says of a host that does not answer. */
@NullMarked
package io.skep.cli.scenarios.status;

import org.jspecify.annotations.NullMarked;
