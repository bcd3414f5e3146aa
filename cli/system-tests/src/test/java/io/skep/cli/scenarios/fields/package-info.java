/** Checks of every field of every block: with a sample, an unknown and a sensitive value. */
@NullMarked
package io.skep.cli.scenarios.fields;

import org.jspecify.annotations.NullMarked;
