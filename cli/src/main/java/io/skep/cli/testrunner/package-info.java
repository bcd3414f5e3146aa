/**
 * Implements {@code skep test}: parses test files, executes their runs in order against simulated hosts, and evaluates
 * their assertions. All output goes through a {@link io.skep.cli.testrunner.TestReporter}.
 */
@NullMarked
package io.skep.cli.testrunner;

import org.jspecify.annotations.NullMarked;
