/** Decodes CSV, JSON and YAML into values. */
@NullMarked
package io.skep.plans.text.eval.function.decoder;

import org.jspecify.annotations.NullMarked;
