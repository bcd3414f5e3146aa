/** The attributes of an engine's spec, such as its version, source and listen address, and their JSON form. */
@NullMarked
package io.skep.provision.engine.spec;

import org.jspecify.annotations.NullMarked;
