/** How a run gets the values that no plan stores, and which sensitive values a resource holds in clear. */
@NullMarked
package io.skep.plans.core.model.secret;

import org.jspecify.annotations.NullMarked;
