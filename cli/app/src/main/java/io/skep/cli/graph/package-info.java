/** Renders dependency graphs as DOT, Mermaid or SVG. */
@NullMarked
package io.skep.cli.graph;

import org.jspecify.annotations.NullMarked;
