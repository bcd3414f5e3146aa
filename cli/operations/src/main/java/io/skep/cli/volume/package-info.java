/** What {@code skep volume} does with declared volumes, their old copies and their snapshots. */
@NullMarked
package io.skep.cli.volume;

import org.jspecify.annotations.NullMarked;
