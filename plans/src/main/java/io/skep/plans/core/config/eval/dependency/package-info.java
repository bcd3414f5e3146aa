/** Corrects the dependencies of an evaluated topology for its hosts and providers. */
@NullMarked
package io.skep.plans.core.config.eval.dependency;

import org.jspecify.annotations.NullMarked;
