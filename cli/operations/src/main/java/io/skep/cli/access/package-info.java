/**
 * Gives users access to hosts: keeps the generated SSH configuration up to date, and finds the TLS-enabled engine that
 * a command refers to.
 */
@NullMarked
package io.skep.cli.access;

import org.jspecify.annotations.NullMarked;
