package io.skep.plans.core.model.secret;

import io.skep.plans.core.model.Resource;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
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

    /** Adds to a resource's list each of the sensitive texts that occurs in its address or its spec. */
    public static Resource mark(Resource resource, Collection<String> texts) {
        List<String> held = texts.stream()
                .filter(text -> text.length() >= MIN_LENGTH && holds(resource, text))
                .toList();
        if (held.isEmpty()) {
            return resource;
        }
        SortedSet<String> listed = new TreeSet<>(in(resource.spec()));
        listed.addAll(held);
        return resource.withSpec(resource.spec().with(ATTRIBUTE, Values.texts(List.copyOf(listed))));
    }

    private static boolean holds(Resource resource, String text) {
        return resource.address().toString().contains(text)
                || textsAndKeys(resource.spec()).anyMatch(plain -> plain.contains(text));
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
