/**
 * A thin HTTP client for the Docker Engine API that runs over a stream to the engine's socket. Documents remain JSON
 * trees, so an update never erases a field that skep does not know.
 */
@NullMarked
package io.skep.swarm.engineapi;

import org.jspecify.annotations.NullMarked;
