/** The main workflows and the examples, from the first apply to destroy. */
@NullMarked
package io.skep.cli.acceptance.workflows;

import org.jspecify.annotations.NullMarked;
