package io.skep.plans.core.config.scope;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Supplies the values of resources to one evaluation of a topology, such as the value that a {@code count} needs. It
 * remembers each lookup, so that {@link #agreeWith} can tell whether newer values call for another evaluation.
 */
public final class PlannedValues {
    private final Optional<UnaryOperator<Value>> values;
    private final Optional<UnaryOperator<Value>> storedValues;
    private final IdentityHashMap<Value, Answer> answers = new IdentityHashMap<>();

    /** What a value turned out to be, or why its expression failed. */
    record Answer(Value value, Optional<String> error) {}

    /** Takes the function that resolves a value as far as the plan so far does. The first evaluation has none. */
    public PlannedValues(Optional<UnaryOperator<Value>> values) {
        this(values, values);
    }

    private PlannedValues(Optional<UnaryOperator<Value>> values, Optional<UnaryOperator<Value>> storedValues) {
        this.values = values;
        this.storedValues = storedValues;
    }

    /**
     * Returns the supplier for the next evaluation. The first values that a topology gets are always those of the
     * state.
     */
    public PlannedValues next(UnaryOperator<Value> others) {
        return new PlannedValues(Optional.of(others), Optional.of(storedValues.orElse(others)));
    }

    /** Returns a value as far as the state resolves it, or empty if its expression fails with the state's values. */
    Optional<Value> stored(Value value) {
        return storedValues
                .map(stored -> answer(stored, value))
                .filter(answer -> answer.error().isEmpty())
                .map(Answer::value);
    }

    boolean areAvailable() {
        return values.isPresent();
    }

    Answer ask(Value value) {
        return answers.computeIfAbsent(value, _ -> answer(values.orElse(UnaryOperator.identity()), value));
    }

    public boolean wereAsked() {
        return !answers.isEmpty();
    }

    /** Returns whether other values would have given the same answers. */
    public boolean agreeWith(UnaryOperator<Value> others) {
        return areAvailable()
                && answers.entrySet().stream()
                        .allMatch(asked -> asked.getValue().equals(answer(others, asked.getKey())));
    }

    private static Answer answer(UnaryOperator<Value> values, Value value) {
        try {
            return new Answer(values.apply(value), Optional.empty());
        } catch (UserError e) {
            return new Answer(Value.NOTHING, Optional.of(String.valueOf(e.getMessage())));
        }
    }
}
