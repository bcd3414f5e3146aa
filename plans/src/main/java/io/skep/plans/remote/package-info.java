/**
 * The types for working with a host: endpoints, commands, results and connections. The {@code provision} module
 * implements the interfaces.
 */
@NullMarked
package io.skep.plans.remote;

import org.jspecify.annotations.NullMarked;
