/** Runs the test files of a topology against simulated hosts, and reports the results. */
@NullMarked
package io.skep.cli.testrunner;

import org.jspecify.annotations.NullMarked;
