/** The report of {@code skep adopt}. */
@NullMarked
package io.skep.cli.adopt;

import org.jspecify.annotations.NullMarked;
