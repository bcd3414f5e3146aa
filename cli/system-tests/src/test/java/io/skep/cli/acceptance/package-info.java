/**
 * Acceptance tests that run skep as a user does, on real hosts. The launcher runs in its own process, and the tests
 * verify the results by querying the engines directly.
 */
@NullMarked
package io.skep.cli.acceptance;

import org.jspecify.annotations.NullMarked;
