/** Stacks and their Compose files. */
@NullMarked
package io.skep.cli.scenarios.stacks;

import org.jspecify.annotations.NullMarked;
