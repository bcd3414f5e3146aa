/**
 * Scopes and the bindings that expressions refer to. The evaluator that uses them is in {@code io.skep.plans.hcl.eval}.
 * This package is independent of topologies.
 */
@NullMarked
package io.skep.plans.text.eval;

import org.jspecify.annotations.NullMarked;
