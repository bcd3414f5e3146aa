package io.skep.plans.core.runtime;

import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Resolves unknown and secret values, at any depth of nesting. Thread-safe. */
public final class DeferredValues {
    private final ValueResolver resolving;
    private final Function<Address, Entries> outputs;
    private final Consumer<Value> revealed;

    /**
     * Creates an instance that resolves against {@code outputs}, which returns a resource's latest outputs or {@link
     * Entries#NONE}.
     */
    public DeferredValues(ValueResolver resolving, Function<Address, Entries> outputs) {
        this(resolving, outputs, _ -> {});
    }

    /** Creates an instance that also passes every secret that it reveals to {@code onReveal}. */
    public DeferredValues(ValueResolver resolving, Function<Address, Entries> outputs, Consumer<Value> revealed) {
        this.resolving = resolving;
        this.outputs = outputs;
        this.revealed = revealed;
    }

    /** Resolves every unknown value that can already be computed. The others stay unknown, and secrets stay secret. */
    public Value known(Value value) {
        return switch (value) {
            case Later(Value.Source source, var _) ->
                resolving.resolve(source, this::output).orElse(value);
            case Secret(Value inner, Value.Source source) -> new Secret(bare(known(inner)), source);
            case Items _, Entries _ -> within(value, this::known);
            case Masked _, Text _, Numeric _, Bool _, Nothing _, Unique _ -> value;
        };
    }

    /** Applies {@link #known(Value)} to each entry. */
    public Entries known(Entries entries) {
        return mapped(entries, this::known);
    }

    /** Resolves every value and reveals every secret. Throws {@link UserError} if a value cannot be computed yet. */
    public Entries clear(Entries entries) {
        return mapped(entries, this::clear);
    }

    /** Resolves and reveals a single value, like {@link #clear(Entries)}. */
    public Value clear(Value value) {
        return switch (value) {
            case Later(Value.Source source, var _) -> clear(computed(source));
            case Masked(var _, Value.Source source) -> revealed(computed(source));
            case Secret secret -> revealed(secret);
            case Items _, Entries _, Text _, Numeric _, Bool _, Nothing _, Unique _ -> within(value, this::clear);
        };
    }

    /** Returns the value behind a masked secret, or empty if it cannot be computed yet. */
    Optional<Value> find(Masked masked) {
        return resolving.resolve(masked.source(), this::output);
    }

    private Value revealed(Value secret) {
        Value inner = clear(bare(secret));
        revealed.accept(inner);
        return inner;
    }

    private Value computed(Value.Source source) {
        return resolving
                .resolve(source, this::output)
                .orElseThrow(() -> new UserError("The value of " + source.expression() + " is unknown, because the resource that it refers to has no such output." + " Run `skep plan` and `skep apply` again."));
    }

    private Optional<Value> output(Origin origin) {
        Value value = outputs.apply(Address.parse(origin.resource())).get(origin.output());
        return value instanceof Nothing ? Optional.empty() : Optional.of(value);
    }

    private static Value bare(Value value) {
        return value instanceof Secret(Value inner, var _) ? inner : value;
    }

    private static Value within(Value value, UnaryOperator<Value> each) {
        return switch (value) {
            case Items(var items) ->
                items.isEmpty() ? value : new Items(items.stream().map(each).toList());
            case Entries entries -> mapped(entries, each);
            case Masked _, Secret _, Later _, Text _, Numeric _, Bool _, Nothing _, Unique _ -> value;
        };
    }

    /**
     * Applies a function to each entry. Avoids a copy if nothing changes, because most entries hold no unknown or
     * secret values.
     */
    private static Entries mapped(Entries entries, UnaryOperator<Value> each) {
        if (entries.entries().isEmpty()) {
            return entries;
        }
        TreeMap<String, Value> changed = new TreeMap<>();
        entries.entries().forEach((key, value) -> {
            Value now = each.apply(value);
            if (!now.equals(value)) {
                changed.put(key, now);
            }
        });
        return changed.isEmpty() ? entries : entries.overlaidWith(new Entries(changed));
    }
}
