/** The address of a resource, and the result of reading one. */
@NullMarked
package io.skep.plans.resource;

import org.jspecify.annotations.NullMarked;
