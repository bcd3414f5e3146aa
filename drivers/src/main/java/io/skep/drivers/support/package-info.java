/** What the cloud drivers share. */
@NullMarked
package io.skep.drivers.support;

import org.jspecify.annotations.NullMarked;
