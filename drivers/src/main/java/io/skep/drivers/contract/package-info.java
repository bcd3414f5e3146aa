/** Contract tests and fixtures for drivers. skep does not use this package at run time. */
@NullMarked
package io.skep.drivers.contract;

import org.jspecify.annotations.NullMarked;
