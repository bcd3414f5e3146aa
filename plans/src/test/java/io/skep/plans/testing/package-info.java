/** What the tests of all modules share: waiting, and the evidence of a failure on real hosts. */
@NullMarked
package io.skep.plans.testing;

import org.jspecify.annotations.NullMarked;
