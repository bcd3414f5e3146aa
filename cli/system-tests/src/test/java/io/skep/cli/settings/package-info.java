/** Random host settings on real hosts. These tests know only the manual, skep's output and snapshots of the host. */
@NullMarked
package io.skep.cli.settings;

import org.jspecify.annotations.NullMarked;
