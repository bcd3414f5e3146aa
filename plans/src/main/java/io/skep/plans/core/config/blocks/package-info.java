/** Reads the blocks of the topology language itself, such as skep and state. */
@NullMarked
package io.skep.plans.core.config.blocks;

import org.jspecify.annotations.NullMarked;
