/** Reads env files and expands variables, also those that are sensitive or not known yet. */
@NullMarked
package io.skep.swarm.stack.compose.variables;

import org.jspecify.annotations.NullMarked;
