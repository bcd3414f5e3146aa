package io.skep.plans.provider.object;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Values;
import java.util.stream.Stream;

/**
 * A secret that nothing can compute again, such as a generated password. Its source holds its content, so it is hidden wherever
 * values are shown, and readable in the files of a state or a plan. Whatever stores one must require their encryption.
 */
public final class StoredSecret {
    private static final String VALUE = "value";
    private static final String HOST_KEY = "host_key";

    private StoredSecret() {}

    /** Returns the form for outputs, which needs no digest. */
    public static Masked of(Value content) {
        return new Masked("", source(VALUE, content));
    }

    /** Returns the form for text whose only secret is a generated key. A hash of it reveals nothing. */
    public static Masked ofHostKey(String text) {
        return new Masked("", source(HOST_KEY, Values.text(text)));
    }

    /** Returns the form for specs. */
    static Secret inSpec(Value content) {
        return new Secret(content, source(VALUE, content));
    }

    /** Returns the content of {@link #of}, or null for any other value. */
    public static Value content(Value value) {
        return value instanceof Masked masked ? masked.source().captured().get(VALUE) : Value.NOTHING;
    }

    /** Returns whether this is such a secret, and not one that is computed from it. */
    public static boolean isItself(Secret secret) {
        return is(VALUE, secret.source());
    }

    /** Returns whether a value holds such a secret, or is computed from one. */
    public static boolean isIn(Value value) {
        return sources(value).anyMatch(source -> is(VALUE, source) || is(HOST_KEY, source) || isIn(source.captured()));
    }

    /** Returns whether a value is or will be computed from a secret that could be guessed from its hash. */
    static boolean isGuessable(Value value) {
        return OpaqueValues.leaves(value)
                .anyMatch(leaf -> sources(leaf)
                        .anyMatch(source -> isGuessable(source.captured())
                                || (!(leaf instanceof Later)
                                        && !is(HOST_KEY, source)
                                        && !OpaqueValues.containsSecret(source.captured()))));
    }

    private static Stream<Value.Source> sources(Value value) {
        return OpaqueValues.leaves(value).flatMap(leaf -> switch (leaf) {
            case Secret secret -> Stream.of(secret.source());
            case Masked masked -> Stream.of(masked.source());
            case Later later -> Stream.of(later.source());
            default -> Stream.empty();
        });
    }

    private static boolean is(String name, Value.Source source) {
        return source.expression().equals("sensitive(" + name + ")");
    }

    private static Value.Source source(String name, Value content) {
        return new Value.Source("sensitive(" + name + ")", Entries.NONE.with(name, content));
    }
}
