/** Finds and reads a topology's files and variable files. */
@NullMarked
package io.skep.plans.core.config.files;

import org.jspecify.annotations.NullMarked;
