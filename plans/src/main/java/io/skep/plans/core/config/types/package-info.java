/** Type constraints of variables, and conversion to them. */
@NullMarked
package io.skep.plans.core.config.types;

import org.jspecify.annotations.NullMarked;
