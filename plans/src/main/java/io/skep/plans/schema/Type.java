package io.skep.plans.schema;

import java.util.List;

/** The type of an attribute. {@link AttributeConversion} converts values to it and reports mismatches. */
public sealed interface Type {

    /** A string. Numbers and booleans are converted to strings. */
    record Text() implements Type {}

    /** A number. If {@code whole} is true, fractions are rejected. */
    record Number(boolean whole) implements Type {}

    /** A boolean. */
    record Bool() implements Type {}

    /** One of a fixed set of strings. */
    record OneOf(List<String> words) implements Type {
        public OneOf {
            words = List.copyOf(words);
        }
    }

    /**
     * A string that matches a pattern.
     *
     * @param pattern a regular expression that the whole string must match
     * @param expected a description for messages, for example {@code a limit such as "1024" or "1024:2048"}
     */
    record Form(String pattern, String expected) implements Type {}

    /** A duration such as {@code "10s"}, {@code "1m30s"} or {@code "500ms"}, stored in its shortest spelling. */
    record Duration() implements Type {}

    /** A size, written as {@code "512m"}, {@code "2g"} or a number, and stored as a number of bytes. */
    record Size() implements Type {}

    /**
     * A reference to a resource of the given kind, such as {@code network.showcase}, or its name as a string. It is
     * stored as the address without the kind: {@code showcase} or {@code worker["a"]}.
     */
    record Reference(String kind) implements Type {}

    /** A list. If {@code ordered} is false, the order of elements is irrelevant and the list is stored sorted. */
    record ListOf(Type element, boolean ordered) implements Type {}

    /**
     * A map. If {@code shared} is true, other tools may add their own keys, as with node labels, and skep compares only
     * the keys that it manages or previously managed.
     */
    record MapOf(Type element, boolean shared) implements Type {}

    /** Any value, for options that are passed through unchanged. */
    record Anything() implements Type {}
}
