/** The connections to hosts that one run opens and shares. */
@NullMarked
package io.skep.cli.connection;

import org.jspecify.annotations.NullMarked;
