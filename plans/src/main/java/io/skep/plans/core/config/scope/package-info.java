/** The state of one evaluation: lazy values, their dependencies and the errors found so far. */
@NullMarked
package io.skep.plans.core.config.scope;

import org.jspecify.annotations.NullMarked;
