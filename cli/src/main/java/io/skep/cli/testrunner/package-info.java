/**
 * {@code skep test}: reads test files, plays their runs one after the other in a simulated world, and judges what they
 * assert. Prints nothing itself: it tells a {@link io.skep.cli.testrunner.TestReporter}.
 */
@NullMarked
package io.skep.cli.testrunner;

import org.jspecify.annotations.NullMarked;
