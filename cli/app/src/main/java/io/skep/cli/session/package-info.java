/** Wires the topology, state, connections and reporter of a command that plans or refreshes. */
@NullMarked
package io.skep.cli.session;

import org.jspecify.annotations.NullMarked;
