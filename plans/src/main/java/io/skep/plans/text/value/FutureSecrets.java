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

    /** Returns whether a value is {@link OpaqueValues#UNKNOWN} with the mark. */
    static boolean isMarkedUnknown(Value value) {
        return value instanceof Later later
                && later.origins().isEmpty()
                && later.source().expression().equals(MARKED);
    }

    /** Returns whether a value has a part that is sensitive, or that is marked or computed from a marked one. */
    public static boolean isOrWillBeSecret(Value value) {
        return OpaqueValues.containsSecret(value) || hasMark(value, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /**
     * Returns whether a value has a secret, or is computed from one. A mark counts only if the expression uses the marked value, and does
     * not disclose it.
     */
    public static boolean usesSecret(Value value) {
        return usesSecret(
                value, OpaqueValues.origins(List.of(value)), Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static boolean usesSecret(Value value, Set<Value.Origin> used, Set<Value> visited) {
        return OpaqueValues.leaves(value).anyMatch(leaf -> {
            if (!(leaf instanceof Later later)) {
                return OpaqueValues.isSecret(leaf);
            } else if (later.source().expression().equals(MARKED)) {
                return used.containsAll(later.origins());
            }
            boolean discloses = later.source().expression().contains("nonsensitive(");
            return visited.add(later) && usesSecret(later.source().captured(), discloses ? Set.of() : used, visited);
        });
    }

    private static boolean hasMark(Value value, Set<Value> visited) {
        return OpaqueValues.leaves(value)
                .anyMatch(leaf -> leaf instanceof Later later
                        && visited.add(later)
                        && (later.source().expression().equals(MARKED)
                                || hasMark(later.source().captured(), visited)));
    }
}
