/** Tries a pending change on a throwaway copy of the cluster. */
@NullMarked
package io.skep.cli.rehearsal;

import org.jspecify.annotations.NullMarked;
