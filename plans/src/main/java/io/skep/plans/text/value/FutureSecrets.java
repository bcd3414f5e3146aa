package io.skep.plans.text.value;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Marks an unknown value that will be sensitive, such as a password that is not generated yet. The mark is an empty secret among its
 * captured values, so a saved plan keeps it, and whatever is computed from the value has it too.
 */
public final class FutureSecrets {
    /** The source expression of a marked value. Stored in plans and states. */
    public static final String MARKED = "skep::future_secret(value)";

    /** The key of the captured value that says that an unknown value discloses all its secrets. Stored in plans and states. */
    private static final String DISCLOSED = "skep::disclosed";

    private static final Secret MARK = new Secret(Values.text(""), new Source("\"\"", Entries.NONE));

    private FutureSecrets() {}

    /** Returns the value with the mark, if it is still unknown. */
    public static Value mark(Value value) {
        return value instanceof Later later && !later.source().expression().equals(MARKED)
                ? new Later(
                        new Source(MARKED, Entries.NONE.with("value", later).with("mark", MARK)),
                        later.origins(),
                        later.outline())
                : value;
    }

    /** Returns the source of an unknown value that will not be sensitive, although it captures secrets. */
    public static Source disclosed(Source source) {
        return new Source(source.expression(), source.captured().with(DISCLOSED, Values.bool(true)));
    }

    /** Returns the captured values that can make a value sensitive. */
    private static Entries undisclosed(Later later) {
        Entries captured = later.source().captured();
        return captured.entries().containsKey(DISCLOSED) ? Entries.NONE : captured;
    }

    /** Returns whether a value is {@link OpaqueValues#UNKNOWN} with the mark. */
    static boolean isMarkedUnknown(Value value) {
        return value instanceof Later later
                && later.origins().isEmpty()
                && later.source().expression().equals(MARKED);
    }

    /** Returns whether a value has a part that is sensitive, or that is marked or computed from either. */
    public static boolean isOrWillBeSecret(Value value) {
        return hasSecret(value, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** Returns whether a value has a secret, is computed from one, or {@link #usesMarked uses a marked value}. */
    public static boolean usesSecret(Value value) {
        return usesMarked(value) || hasUnmarkedSecret(value, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** Returns whether a value needs a marked one, and does not disclose it. An expression may capture more than it needs. */
    public static boolean usesMarked(Value value) {
        return usesMarked(
                value, OpaqueValues.origins(List.of(value)), Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static boolean usesMarked(Value value, Set<Value.Origin> used, Set<Value> visited) {
        return OpaqueValues.leaves(value)
                .anyMatch(leaf -> leaf instanceof Later later
                        && visited.add(later)
                        && (later.source().expression().equals(MARKED)
                                ? used.containsAll(later.origins())
                                : usesMarked(undisclosed(later), used, visited)));
    }

    private static boolean hasUnmarkedSecret(Value value, Set<Value> visited) {
        return OpaqueValues.leaves(value)
                .anyMatch(leaf -> leaf instanceof Later later
                        ? visited.add(later)
                                && !later.source().expression().equals(MARKED)
                                && hasUnmarkedSecret(undisclosed(later), visited)
                        : OpaqueValues.isSecret(leaf));
    }

    private static boolean hasSecret(Value value, Set<Value> visited) {
        return OpaqueValues.anyMatch(
                value,
                part -> part instanceof Later later
                        ? visited.add(later) && hasSecret(undisclosed(later), visited)
                        : OpaqueValues.isSecret(part));
    }
}
