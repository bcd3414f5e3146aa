/** Finds the data that is at risk in a running cluster. */
@NullMarked
package io.skep.cli.health.data;

import org.jspecify.annotations.NullMarked;
