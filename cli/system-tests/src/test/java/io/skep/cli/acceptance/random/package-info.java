/** Seeded runs on real hosts, and the inspector that judges them. */
@NullMarked
package io.skep.cli.acceptance.random;

import org.jspecify.annotations.NullMarked;
