/** Hosts of clouds that have no driver of their own, through Apache jclouds. Only {@link io.skep.drivers.jclouds.ComputeServiceNodes} and what it uses name its classes. */
@NullMarked
package io.skep.drivers.jclouds;

import org.jspecify.annotations.NullMarked;
