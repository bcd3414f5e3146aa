/**
 * Renders the results of commands such as {@code status}, {@code doctor}, {@code audit} and {@code ps} as text or JSON.
 * Views only format data and never change anything.
 */
@NullMarked
package io.skep.cli.view;

import org.jspecify.annotations.NullMarked;
