/** The evaluated topology, and the block types that skep's components add to the topology language. */
@NullMarked
package io.skep.plans.core.config;

import org.jspecify.annotations.NullMarked;
