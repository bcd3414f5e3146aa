/** Checks images, above all preloaded ones, against the services that use them, which takes both the engines and the swarm. */
@NullMarked
package io.skep.cli.preload;

import org.jspecify.annotations.NullMarked;
