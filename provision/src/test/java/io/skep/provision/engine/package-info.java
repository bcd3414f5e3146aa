/** Tests of the engine resource, on in-memory hosts and on real ones. */
@NullMarked
package io.skep.provision.engine;

import org.jspecify.annotations.NullMarked;
