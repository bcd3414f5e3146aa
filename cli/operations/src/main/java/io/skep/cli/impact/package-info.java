/** Works out what applying a plan does to a running cluster. Reads only the plan. */
@NullMarked
package io.skep.cli.impact;

import org.jspecify.annotations.NullMarked;
