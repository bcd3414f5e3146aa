/** Renders cost estimates, as text and as JSON. */
@NullMarked
package io.skep.cli.view.cost;

import org.jspecify.annotations.NullMarked;
