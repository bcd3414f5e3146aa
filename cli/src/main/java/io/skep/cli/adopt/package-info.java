/**
 * Generates topology files from the observed state of a live swarm. This package only transforms text and never
 * contacts a host.
 */
@NullMarked
package io.skep.cli.adopt;

import org.jspecify.annotations.NullMarked;
