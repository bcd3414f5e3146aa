/** Runs builds on an engine, and copies the missing layers of an image from one engine to another. */
@NullMarked
package io.skep.swarm.image.transfer;

import org.jspecify.annotations.NullMarked;
