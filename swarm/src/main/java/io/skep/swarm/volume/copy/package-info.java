/** The copies of a declared volume on the hosts, and the steps that move, restore, set aside and erase them. */
@NullMarked
package io.skep.swarm.volume.copy;

import org.jspecify.annotations.NullMarked;
