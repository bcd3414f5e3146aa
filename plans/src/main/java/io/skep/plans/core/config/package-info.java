/** The evaluated topology, and the block types that modules contribute to the language. */
@NullMarked
package io.skep.plans.core.config;

import org.jspecify.annotations.NullMarked;
