package io.skep.plans.hcl.eval;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import java.util.List;

/**
 * Limits the cost of evaluating one expression, including the cost of any referenced value that is evaluated for the
 * first time. The cost counts evaluation steps and the size of the values created. This bounds time and memory for any
 * input without using a clock.
 */
final class EvaluationBudget {

    /** The maximum cost of one expression, which corresponds to a few seconds of work. */
    private static final long MAX_STEPS = 10_000_000;

    /** The maximum number of elements in a list or object, including nested elements. */
    private static final int MAX_NESTED_ELEMENTS = 1_000_000;

    private static final int CHARS_PER_STEP = 8;

    private long remainingSteps = MAX_STEPS;

    void reset() {
        remainingSteps = MAX_STEPS;
    }

    /** Charges one evaluation step. */
    void chargeStep(SourceRange range) {
        charge(1, range);
    }

    /** Charges for a newly created value in proportion to its size. */
    void chargeValue(Value value, SourceRange range) {
        switch (value) {
            case Value.Text(String text) -> charge(text.length() / CHARS_PER_STEP, range);
            case Value.Items _, Value.Entries _ -> {
                int count = countElements(value, MAX_NESTED_ELEMENTS);
                if (count > MAX_NESTED_ELEMENTS) {
                    throw EvaluationFailure.withoutValues(
                            "Collection too large",
                            "A list or object can have at most " + MAX_NESTED_ELEMENTS
                                    + " elements, including nested elements.",
                            range);
                }
                charge(count, range);
            }
            case Value.Unique(var members) -> charge(members.size(), range);
            case Value.Secret secret -> chargeValue(secret.inner(), range);
            case Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _, Value.Masked _ -> {}
        }
    }

    private void charge(long steps, SourceRange range) {
        remainingSteps -= steps;
        if (remainingSteps < 0) {
            throw EvaluationFailure.withoutValues(
                    "Expression too costly",
                    "Evaluating this expression and the values it refers to takes more than " + MAX_STEPS + " steps.",
                    range);
        }
    }

    /** Counts a value and its nested elements, stopping once the count exceeds the limit. */
    private static int countElements(Value value, int limit) {
        int count = 1;
        Iterable<Value> children = switch (value) {
            case Value.Items(var items) -> items;
            case Value.Entries(var entries) -> entries.values();
            case Value.Secret secret -> List.of(secret.inner());
            case Value.Text _,
                    Value.Numeric _,
                    Value.Bool _,
                    Value.Nothing _,
                    Value.Unique _,
                    Value.Later _,
                    Value.Masked _ -> List.of();
        };
        for (Value child : children) {
            count += countElements(child, limit - count);
            if (count > limit) {
                break;
            }
        }
        return count;
    }
}
