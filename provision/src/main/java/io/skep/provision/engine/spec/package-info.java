/** The attributes of an engine: version, source and listen address. */
@NullMarked
package io.skep.provision.engine.spec;

import org.jspecify.annotations.NullMarked;
