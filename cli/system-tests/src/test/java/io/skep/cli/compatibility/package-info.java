/** Checks that what each release offered and stored keeps working. See docs/reference/compatibility.md. */
@NullMarked
package io.skep.cli.compatibility;

import org.jspecify.annotations.NullMarked;
