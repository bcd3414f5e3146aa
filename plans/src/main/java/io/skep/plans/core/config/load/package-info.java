/** Entry points that load a topology, or only its state settings. */
@NullMarked
package io.skep.plans.core.config.load;

import org.jspecify.annotations.NullMarked;
