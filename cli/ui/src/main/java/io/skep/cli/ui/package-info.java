/** The HTTP server of {@code skep ui}. The page itself is in the resource directory {@code assets}. */
@NullMarked
package io.skep.cli.ui;

import org.jspecify.annotations.NullMarked;
