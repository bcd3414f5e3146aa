package io.skep.plans.core.model;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sensitive values that a resource holds in clear, such as a host's address. Its spec lists them, so that a command that
 * reads only a state or a saved plan knows what to hide.
 */
public final class ClearSecrets {

    /** The attribute with the list. It describes no object, so it is never a difference. */
    public static final String ATTRIBUTE = "sensitive_values";

    /** A shorter text also occurs in ordinary words, so it cannot be hidden. */
    public static final int MIN_LENGTH = 4;

    private ClearSecrets() {}

    public static List<String> in(Entries spec) {
        return OpaqueValues.texts(spec.get(ATTRIBUTE)).toList();
    }

    /** Returns the resource with those of the texts listed that its address or spec contains. */
    public static Resource mark(Resource resource, Collection<String> texts) {
        List<String> held = texts.stream()
                .filter(text -> text.length() >= MIN_LENGTH
                        && Stream.concat(Stream.of(resource.address().toString()), textsAndKeys(resource.spec()))
                                .anyMatch(plain -> plain.contains(text)))
                .toList();
        return held.isEmpty()
                ? resource
                : resource.withSpec(resource.spec()
                        .with(
                                ATTRIBUTE,
                                Values.texts(Stream.concat(in(resource.spec()).stream(), held.stream())
                                        .distinct()
                                        .sorted()
                                        .toList())));
    }

    private static Stream<String> textsAndKeys(Value value) {
        return switch (value) {
            case Entries(var entries) ->
                Stream.concat(
                        entries.keySet().stream(), entries.values().stream().flatMap(ClearSecrets::textsAndKeys));
            case Value.Items(var items) -> items.stream().flatMap(ClearSecrets::textsAndKeys);
            default -> OpaqueValues.texts(value);
        };
    }
}
