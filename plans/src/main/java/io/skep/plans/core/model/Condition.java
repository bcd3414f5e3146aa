package io.skep.plans.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Text;
import java.util.function.UnaryOperator;

/**
 * The condition of a {@code precondition}, {@code postcondition} or {@code assert} block.
 *
 * @param value a boolean, or a value that is not known yet
 * @param message the error message to show if the condition is false
 * @param location the source location of the block
 */
public record Condition(
        @JsonProperty("holds") Value value,
        Value message,
        @JsonProperty("place") String location) {

    /** The result of evaluating a condition. */
    public enum Verdict {
        HOLDS,
        FAILS,
        /** The condition depends on a value that is known only after apply. */
        UNKNOWN
    }

    /** Evaluates the condition as far as its value is known. */
    public Verdict verdict() {
        return switch (OpaqueValues.reveal(value)) {
            case Bool(boolean bool) -> bool ? Verdict.HOLDS : Verdict.FAILS;
            case Text(String text) when text.equals("true") -> Verdict.HOLDS;
            case Text(String text) when text.equals("false") -> Verdict.FAILS;
            case Value.Later _ -> Verdict.UNKNOWN;
            case Value.Nothing _,
                    Text _,
                    Value.Numeric _,
                    Value.Items _,
                    Value.Unique _,
                    Value.Entries _,
                    Value.Secret _,
                    Value.Masked _ -> Verdict.FAILS;
        };
    }

    /** Returns the error message, or a placeholder if it is sensitive or unknown. */
    public String messageText() {
        if (OpaqueValues.containsSecret(message)) {
            return "The error message is not shown because it contains a sensitive value.";
        }
        return message instanceof Text(String text) ? text : "The error message is not known until after apply.";
    }

    /** Returns this condition with its value and message resolved by a function. */
    public Condition resolvedBy(UnaryOperator<Value> resolver) {
        return new Condition(resolver.apply(value), resolver.apply(message), location);
    }
}
