/**
 * Shared code for reading and writing Engine API documents: object names, ownership labels, durations, defaults and API
 * version checks.
 */
@NullMarked
package io.skep.swarm.engineapi.document;

import org.jspecify.annotations.NullMarked;
