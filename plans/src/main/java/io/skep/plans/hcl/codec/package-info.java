/** Encoders, size limits and text routines behind the language's functions. */
@NullMarked
package io.skep.plans.hcl.codec;

import org.jspecify.annotations.NullMarked;
