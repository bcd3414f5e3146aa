/** Copies files between the local machine and hosts, and from one host to another. */
@NullMarked
package io.skep.cli.copy;

import org.jspecify.annotations.NullMarked;
