/** The settings of the {@code swarm} block, which networks, nodes and volumes read too. */
@NullMarked
package io.skep.swarm.manager.settings;

import org.jspecify.annotations.NullMarked;
