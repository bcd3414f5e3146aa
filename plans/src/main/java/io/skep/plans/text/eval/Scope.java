package io.skep.plans.text.eval;

import io.skep.plans.text.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The names that an expression can refer to. Immutable. An inner scope shadows names of the outer one. */
public final class Scope {

    /** A scope without any names. */
    public static final Scope EMPTY = new Scope(null, Map.of());

    private final @Nullable Scope outer;
    private final Map<String, Root> roots;

    private Scope(@Nullable Scope outer, Map<String, ? extends Root> roots) {
        this.outer = outer;
        this.roots = Map.copyOf(roots);
    }

    /** Creates a scope that contains only the given names. */
    public static Scope of(Map<String, ? extends Root> roots) {
        return new Scope(null, roots);
    }

    /** Creates a scope of names bound to values. */
    public static Scope ofValues(Map<String, ? extends Value> values) {
        return EMPTY.withValues(values);
    }

    /** Returns an inner scope with additional names, which shadow existing ones. */
    public Scope with(Map<String, ? extends Root> bindings) {
        return new Scope(this, bindings);
    }

    /** Returns an inner scope with additional names bound to values. */
    public Scope withValues(Map<String, ? extends Value> values) {
        TreeMap<String, Root> bindings = new TreeMap<>();
        values.forEach((name, value) -> bindings.put(name, new Root.Plain(value)));
        return with(bindings);
    }

    /** Returns the binding of a name. */
    public Optional<Root> find(String name) {
        Root root = roots.get(name);
        if (root != null) {
            return Optional.of(root);
        }
        return outer == null ? Optional.empty() : outer.find(name);
    }

    /** Returns all visible names. */
    public SortedSet<String> names() {
        SortedSet<String> names = outer == null ? new TreeSet<>() : outer.names();
        names.addAll(roots.keySet());
        return names;
    }
}
