/** The networks that a host is on, and the ranges for Docker that stay clear of them. */
@NullMarked
package io.skep.plans.network;

import org.jspecify.annotations.NullMarked;
