/** The places a state can be kept in, one folder each. */
@NullMarked
package io.skep.plans.core.store;

import org.jspecify.annotations.NullMarked;
