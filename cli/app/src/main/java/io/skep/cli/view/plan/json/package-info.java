/** Renders a plan or a state as one JSON document. */
@NullMarked
package io.skep.cli.view.plan.json;

import org.jspecify.annotations.NullMarked;
