/** The list of state backends. Each backend is a package below this one. */
@NullMarked
package io.skep.plans.backends;

import org.jspecify.annotations.NullMarked;
