/** Simulated hosts that respond to the provision module's commands and to no others. */
@NullMarked
package io.skep.provision.simulated;

import org.jspecify.annotations.NullMarked;
