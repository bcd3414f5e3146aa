/** Writes files into a topology's directory without losing what the user wrote. */
@NullMarked
package io.skep.cli.files;

import org.jspecify.annotations.NullMarked;
