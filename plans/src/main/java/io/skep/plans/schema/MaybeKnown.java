package io.skep.plans.schema;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * A field that has a known value, is unset, or has a value that skep does not know. A value is unknown if only apply
 * produces it, or if it is a secret of which the state has only the digest.
 *
 * <p>The type keeps callers from mistaking an unknown value for an unset one. A field that has a default is never
 * unset.
 */
public sealed interface MaybeKnown<T> {

    record Known<T>(T value) implements MaybeKnown<T> {}

    record Unset<T>() implements MaybeKnown<T> {}

    record Unknown<T>(List<UnknownField> fields) implements MaybeKnown<T> {}

    /**
     * Returns the value, or empty if it is unset or unknown. Use it for a check or a message that can be skipped. Do
     * not use it to fall back to a default.
     */
    default Optional<T> known() {
        return this instanceof Known<T>(T value) ? Optional.of(value) : Optional.empty();
    }

    /**
     * Returns the value, or empty if the field is unset.
     *
     * @throws UnknownFieldException if it is unknown
     */
    default Optional<T> require() {
        if (this instanceof Unknown<T>(List<UnknownField> fields)) {
            throw new UnknownFieldException(fields);
        }
        return known();
    }

    /** Like {@link #require}, for a field that is required or has a default. */
    default T get() {
        return require().orElseThrow(() -> new NoSuchElementException("the field has no default"));
    }

    /** Returns whether the field has a value, known or not. */
    default boolean isSet() {
        return !(this instanceof Unset);
    }

    default boolean isUnknown() {
        return this instanceof Unknown;
    }

    /** Returns whether the field certainly has this value. */
    default boolean is(T candidate) {
        return this instanceof Known<T>(T value) && value.equals(candidate);
    }

    /** Returns whether the field has this value, or may turn out to have it. */
    default boolean mayBe(T candidate) {
        return isUnknown() || is(candidate);
    }
}
