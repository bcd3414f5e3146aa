/** The debug log of remote commands and API calls. */
@NullMarked
package io.skep.plans.log;

import org.jspecify.annotations.NullMarked;
