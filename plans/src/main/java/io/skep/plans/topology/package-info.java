/** The public interface through which block types read the files next to a topology. */
@NullMarked
package io.skep.plans.topology;

import org.jspecify.annotations.NullMarked;
