/** Several users with checkouts of their own and one shared state. */
@NullMarked
package io.skep.cli.team;

import org.jspecify.annotations.NullMarked;
