/** Finds, writes and edits the source files in a topology's directory. */
@NullMarked
package io.skep.plans.files;

import org.jspecify.annotations.NullMarked;
