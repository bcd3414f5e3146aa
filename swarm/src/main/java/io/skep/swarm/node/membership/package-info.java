/** The steps that join, promote, demote, unlock and remove nodes. */
@NullMarked
package io.skep.swarm.node.membership;

import org.jspecify.annotations.NullMarked;
