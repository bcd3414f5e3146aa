/**
 * Code that drivers share, such as idempotent creation, concurrency limits and access to skep's installation directory.
 */
@NullMarked
package io.skep.drivers.support;

import org.jspecify.annotations.NullMarked;
