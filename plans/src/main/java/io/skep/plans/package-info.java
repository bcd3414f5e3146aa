/**
 * The core of skep: configuration files, values, diffs, step ordering, the journal and the state. It has no knowledge
 * of SSH, cloud providers or Docker.
 */
@NullMarked
package io.skep.plans;

import org.jspecify.annotations.NullMarked;
