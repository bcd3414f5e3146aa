package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Binds the name {@code var} or {@code local} in expressions to a group of named values. An expression that uses a
 * value inherits that value's dependencies.
 */
public final class ValueGroup implements Root.Group {

    private final String noun;
    private final String declarationHint;
    private final EvaluationState evaluation;
    private final SortedMap<String, Lazy<Value>> values;
    private final Map<String, Expression> definitions;
    private final Function<String, Scope> scopes;

    /**
     * Creates a group.
     *
     * @param definitions the defining expression of each value that has one
     * @param declarationHint a hint on how to declare a missing member, with NAME as the placeholder for its name
     */
    public ValueGroup(
            String noun,
            String declarationHint,
            EvaluationState evaluation,
            SortedMap<String, Lazy<Value>> values,
            Map<String, Expression> definitions,
            Function<String, Scope> scopes) {
        this.noun = noun;
        this.declarationHint = declarationHint;
        this.evaluation = evaluation;
        this.values = values;
        this.definitions = definitions;
        this.scopes = scopes;
    }

    @Override
    public String noun() {
        return noun;
    }

    @Override
    public Collection<String> members() {
        return values.keySet();
    }

    @Override
    public Optional<Value> member(String name, Optional<Value> accessedKey) {
        return Optional.ofNullable(values.get(name)).map(this::resolve);
    }

    @Override
    public Optional<Root.Definition> definition(String name) {
        return Optional.ofNullable(definitions.get(name))
                .map(expression -> new Root.Definition(expression, scopes.apply(name)));
    }

    @Override
    public boolean keptInClear() {
        return true;
    }

    @Override
    public String missing(String name) {
        return "There is no " + noun + " named \"" + name + "\". " + declarationHint.replace("NAME", name);
    }

    private Value resolve(Lazy<Value> lazy) {
        Value value = lazy.get();
        lazy.dependencies().forEach(evaluation::addDependency);
        return value;
    }
}
