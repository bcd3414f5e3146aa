/** The exceptions that end a command with a message for the user. The CLI maps each to an exit code. */
@NullMarked
package io.skep.plans.failure;

import org.jspecify.annotations.NullMarked;
