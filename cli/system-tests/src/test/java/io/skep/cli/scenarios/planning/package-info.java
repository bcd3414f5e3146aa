/** Plans: their modes, views, warnings, policies, prices and the order of their steps. */
@NullMarked
package io.skep.cli.scenarios.planning;

import org.jspecify.annotations.NullMarked;
