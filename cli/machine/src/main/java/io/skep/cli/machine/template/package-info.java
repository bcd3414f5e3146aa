/**
 * Implements Go's template language for {@code docker-machine inspect -f} and {@code ls --format}: text with actions in
 * double braces. Follows the documentation of Go's text/template package. Nested template definitions are not
 * supported.
 */
@NullMarked
package io.skep.cli.machine.template;

import org.jspecify.annotations.NullMarked;
