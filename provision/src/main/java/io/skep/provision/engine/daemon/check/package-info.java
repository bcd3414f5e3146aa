/** Reads what may stand in the way of an engine's installation, settings, start or removal. */
@NullMarked
package io.skep.provision.engine.daemon.check;

import org.jspecify.annotations.NullMarked;
