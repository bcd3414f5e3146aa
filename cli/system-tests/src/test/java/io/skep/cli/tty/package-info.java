/** Tests in a real terminal. */
@NullMarked
package io.skep.cli.tty;

import org.jspecify.annotations.NullMarked;
