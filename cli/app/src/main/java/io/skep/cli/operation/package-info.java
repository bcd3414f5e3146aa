/** Sequences that several commands share, such as showing, approving and applying a plan. */
@NullMarked
package io.skep.cli.operation;

import org.jspecify.annotations.NullMarked;
