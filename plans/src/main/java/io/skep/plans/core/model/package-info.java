/** The model that all phases share: resources, changes, steps, and the interfaces that modules implement. */
@NullMarked
package io.skep.plans.core.model;

import org.jspecify.annotations.NullMarked;
