/** Finds engine changes that would fail, before a node is drained or an engine restarted. */
@NullMarked
package io.skep.provision.engine.preflight;

import org.jspecify.annotations.NullMarked;
