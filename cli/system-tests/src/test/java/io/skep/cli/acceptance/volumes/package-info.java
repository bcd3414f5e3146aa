/** Volumes and backups on real hosts. */
@NullMarked
package io.skep.cli.acceptance.volumes;

import org.jspecify.annotations.NullMarked;
