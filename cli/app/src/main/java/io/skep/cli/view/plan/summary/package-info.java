/** Sums up a plan: its counts, its impact, its hooks and what it leaves out. */
@NullMarked
package io.skep.cli.view.plan.summary;

import org.jspecify.annotations.NullMarked;
