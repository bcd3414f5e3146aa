/**
 * The contexts through which resource types, steps and drivers reach hosts, credentials and the clock, and the labels
 * that identify a resource's owner.
 */
@NullMarked
package io.skep.plans.apply;

import org.jspecify.annotations.NullMarked;
