/** Writes an initial topology, either from a bundled example or for existing machines. */
@NullMarked
package io.skep.cli.init;

import org.jspecify.annotations.NullMarked;
