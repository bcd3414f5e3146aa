/** Hosts of each driver, and {@code skep machine}. */
@NullMarked
package io.skep.cli.acceptance.hosts;

import org.jspecify.annotations.NullMarked;
