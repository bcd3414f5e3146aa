/** Finds the edits that a database does not follow once it has files: another version, or another password. */
@NullMarked
package io.skep.swarm.service.database;

import org.jspecify.annotations.NullMarked;
