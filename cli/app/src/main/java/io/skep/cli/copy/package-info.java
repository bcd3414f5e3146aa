/** The progress display of {@code skep scp}. */
@NullMarked
package io.skep.cli.copy;

import org.jspecify.annotations.NullMarked;
