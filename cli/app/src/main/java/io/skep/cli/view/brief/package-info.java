/** Reduces the changes of a plan to what the user wrote, for the short view. */
@NullMarked
package io.skep.cli.view.brief;

import org.jspecify.annotations.NullMarked;
