/** Brings an image to the nodes that may run it: from its build, from an archive or from a registry. */
@NullMarked
package io.skep.swarm.service.supply;

import org.jspecify.annotations.NullMarked;
