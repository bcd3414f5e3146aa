/** Keeps the generated SSH configuration current, and finds the TLS engine that a command names. */
@NullMarked
package io.skep.cli.access;

import org.jspecify.annotations.NullMarked;
