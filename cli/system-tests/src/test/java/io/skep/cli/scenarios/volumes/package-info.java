/** Volumes, their mounts and their backups. */
@NullMarked
package io.skep.cli.scenarios.volumes;

import org.jspecify.annotations.NullMarked;
