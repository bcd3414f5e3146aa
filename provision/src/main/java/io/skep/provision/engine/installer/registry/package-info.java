/** Lists the installers and selects one for a host and an engine source. */
@NullMarked
package io.skep.provision.engine.installer.registry;

import org.jspecify.annotations.NullMarked;
