/** Manages a cluster through the Docker Engine API, with one package for each subject. */
@NullMarked
package io.skep.swarm;

import org.jspecify.annotations.NullMarked;
