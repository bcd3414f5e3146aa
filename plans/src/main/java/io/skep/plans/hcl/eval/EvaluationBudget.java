package io.skep.plans.hcl.eval;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import java.util.List;

/**
 * Limits the cost of one expression, including referenced values that were not evaluated before. The cost counts
 * evaluation steps and the size of the values created. This bounds time and memory for any input without using a clock.
 */
final class EvaluationBudget {

    /** Amounts to a few seconds of work. */
    private static final long MOST_STEPS = 10_000_000;

    /** The maximum number of elements in a list or object, including nested elements. */
    private static final int MOST_PARTS = 1_000_000;

    private static final int LETTERS_PER_STEP = 8;

    private long left = MOST_STEPS;

    void renew() {
        left = MOST_STEPS;
    }

    /** Charges one evaluation step. */
    void step(SourceRange place) {
        spend(1, place);
    }

    /** Charges for a newly created value in proportion to its size. */
    void made(Value value, SourceRange place) {
        switch (value) {
            case Value.Text(String text) -> spend(text.length() / LETTERS_PER_STEP, place);
            case Value.Items _, Value.Entries _ -> {
                int parts = parts(value, MOST_PARTS);
                if (parts > MOST_PARTS) {
                    throw EvaluationFailures.plain(
                            "Collection too large",
                            "A list or object can have at most " + MOST_PARTS + " elements, including nested elements.",
                            place);
                }
                spend(parts, place);
            }
            case Value.Unique(var members) -> spend(members.size(), place);
            case Value.Secret secret -> made(secret.inner(), place);
            case Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _, Value.Masked _ -> {}
        }
    }

    private void spend(long steps, SourceRange place) {
        left -= steps;
        if (left < 0) {
            throw EvaluationFailures.plain(
                    "Expression too costly",
                    "Evaluating this expression and the values it refers to takes more than " + MOST_STEPS + " steps.",
                    place);
        }
    }

    /** Counts a value and its nested elements, stopping once the count exceeds the limit. */
    private static int parts(Value value, int limit) {
        int parts = 1;
        Iterable<Value> inner = switch (value) {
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
        for (Value part : inner) {
            parts += parts(part, limit - parts);
            if (parts > limit) {
                break;
            }
        }
        return parts;
    }
}
