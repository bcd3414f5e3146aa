/** The user's commands that run when a host is created, or a node leaves or enters service. */
@NullMarked
package io.skep.plans.hook;

import org.jspecify.annotations.NullMarked;
