/**
 * The driver for clouds that have no dedicated driver, based on Apache jclouds. Only {@link
 * io.skep.drivers.jclouds.ComputeServiceNodes} and the classes it uses refer to jclouds types.
 */
@NullMarked
package io.skep.drivers.jclouds;

import org.jspecify.annotations.NullMarked;
