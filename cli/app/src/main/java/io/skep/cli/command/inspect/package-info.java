/** Commands that report on a cluster without changing it. */
@NullMarked
package io.skep.cli.command.inspect;

import org.jspecify.annotations.NullMarked;
