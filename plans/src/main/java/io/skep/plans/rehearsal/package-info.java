/** What a kind of resource says about itself so that it can be tried away from the real cluster. */
@NullMarked
package io.skep.plans.rehearsal;

import org.jspecify.annotations.NullMarked;
