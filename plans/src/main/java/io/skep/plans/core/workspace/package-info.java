/** Workspaces: several states for one topology. */
@NullMarked
package io.skep.plans.core.workspace;

import org.jspecify.annotations.NullMarked;
