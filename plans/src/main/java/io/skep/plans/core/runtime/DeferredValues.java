package io.skep.plans.core.runtime;

import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.Values;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Resolves unknown and secret values, at any depth of nesting. Thread-safe. */
public final class DeferredValues {
    private final ValueResolver resolver;
    private final Function<Address, Entries> outputs;
    private final Consumer<Value> onReveal;
    private final boolean beforeChanges;

    /**
     * Creates an instance that resolves against {@code outputs}, which returns a resource's latest outputs or {@link
     * Entries#NONE}.
     */
    public DeferredValues(ValueResolver resolver, Function<Address, Entries> outputs) {
        this(resolver, outputs, _ -> {});
    }

    /** Creates an instance that also passes every secret that it reveals to {@code onReveal}. */
    public DeferredValues(ValueResolver resolver, Function<Address, Entries> outputs, Consumer<Value> onReveal) {
        this(resolver, outputs, onReveal, false);
    }

    private DeferredValues(
            ValueResolver resolver,
            Function<Address, Entries> outputs,
            Consumer<Value> onReveal,
            boolean beforeChanges) {
        this.beforeChanges = beforeChanges;
        this.resolver = resolver;
        this.outputs = outputs;
        this.onReveal = onReveal;
    }

    /**
     * Creates an instance for outputs that a plan may still change. An expression may need what a provider's object has only after
     * its change, such as a new key of a map. It then stays unknown, and the planner reports it if it still fails there.
     */
    public static DeferredValues beforeChanges(ValueResolver resolver, Function<Address, Entries> outputs) {
        return new DeferredValues(resolver, outputs, _ -> {}, true);
    }

    /** Creates an instance for the outputs that a state holds. */
    public static DeferredValues ofState(ValueResolver resolver, State state) {
        return new DeferredValues(
                resolver,
                address -> state.resource(address).map(ResourceState::outputs).orElse(Entries.NONE));
    }

    /** Resolves every unknown value that can already be computed. The others stay unknown, and secrets stay secret. */
    public Value resolveKnown(Value value) {
        return switch (value) {
            case Later later -> resolveUnknown(later);
            case Secret(Value inner, Value.Source source) -> new Secret(Values.revealed(resolveKnown(inner)), source);
            case Items _, Entries _ -> mapChildren(value, this::resolveKnown);
            case Masked _, Text _, Numeric _, Bool _, Nothing _, Unique _ -> value;
        };
    }

    private Value resolveUnknown(Later later) {
        try {
            return later.equals(OpaqueValues.UNKNOWN)
                    ? later
                    : resolver.resolve(later.source(), this::output).orElse(later);
        } catch (UserError e) {
            if (beforeChanges) {
                return later;
            }
            throw e;
        }
    }

    /** Applies {@link #resolveKnown(Value)} to each entry. */
    public Entries resolveKnown(Entries entries) {
        return mapEntries(entries, this::resolveKnown);
    }

    /** Resolves every value and reveals every secret. Throws {@link UserError} if a value cannot be computed yet. */
    public Entries reveal(Entries entries) {
        return mapEntries(entries, this::reveal);
    }

    /** Resolves and reveals a single value, like {@link #reveal(Entries)}. */
    public Value reveal(Value value) {
        return switch (value) {
            case Later(Value.Source source, var _, var _) -> reveal(compute(source));
            case Masked(var _, Value.Source source) -> revealSecret(compute(source));
            case Secret secret -> revealSecret(secret);
            case Items _, Entries _, Text _, Numeric _, Bool _, Nothing _, Unique _ -> mapChildren(value, this::reveal);
        };
    }

    /** Returns the value with every masked secret that can already be computed replaced by a {@link Secret}. */
    public Value unmask(Value value) {
        return value instanceof Masked(var _, Value.Source source)
                ? resolver.resolve(source, this::output)
                        .filter(found -> !OpaqueValues.containsUnknown(found))
                        .<Value>map(found -> new Secret(Values.revealed(found), source))
                        .orElse(value)
                : mapChildren(value, this::unmask);
    }

    private Value revealSecret(Value secret) {
        Value inner = reveal(Values.revealed(secret));
        onReveal.accept(secret instanceof Secret marked ? new Secret(inner, marked.source()) : inner);
        return inner;
    }

    private Value compute(Value.Source source) {
        return resolver.resolve(source, this::output)
                .filter(found -> OpaqueValues.leaves(found).noneMatch(Later.class::isInstance))
                .orElseThrow(() -> new UserError("The value of " + source.expression()
                        + " is unknown, because the resource that it refers to has no such output."
                        + " Run `skep plan` and `skep apply` again."));
    }

    private Optional<Value> output(Origin origin) {
        return output(outputs.apply(Address.parse(origin.resource())), origin.output());
    }

    /** Returns an output if it is known. A provider's object is complete, so an output that it lacks is known to be null. */
    public static Optional<Value> output(Entries outputs, String name) {
        Value value = outputs.get(name);
        return value instanceof Nothing && !Deciding.hasObject(outputs) ? Optional.empty() : Optional.of(value);
    }

    private static Value mapChildren(Value value, UnaryOperator<Value> mapper) {
        return switch (value) {
            case Items(var items) ->
                items.isEmpty() ? value : new Items(items.stream().map(mapper).toList());
            case Entries entries -> mapEntries(entries, mapper);
            case Masked _, Secret _, Later _, Text _, Numeric _, Bool _, Nothing _, Unique _ -> value;
        };
    }

    /**
     * Applies a function to each entry. Avoids a copy if nothing changes, because most entries hold no unknown or
     * secret values.
     */
    private static Entries mapEntries(Entries entries, UnaryOperator<Value> mapper) {
        if (entries.entries().isEmpty()) {
            return entries;
        }
        TreeMap<String, Value> changed = new TreeMap<>();
        entries.entries().forEach((key, value) -> {
            Value mapped = mapper.apply(value);
            if (value instanceof Later || !mapped.equals(value)) {
                changed.put(key, mapped);
            }
        });
        return changed.isEmpty() ? entries : entries.overlaidWith(new Entries(changed));
    }
}
