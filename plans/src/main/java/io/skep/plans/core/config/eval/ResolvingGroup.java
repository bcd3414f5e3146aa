package io.skep.plans.core.config.eval;

import io.skep.plans.text.eval.Root;
import io.skep.plans.text.value.Value;
import java.util.Collection;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Wraps a {@link Root.Group} and passes each member through a resolver, which replaces unknown values that have since
 * become known.
 */
record ResolvingGroup(Root.Group delegate, UnaryOperator<Value> resolver) implements Root.Group {

    @Override
    public String noun() {
        return delegate.noun();
    }

    @Override
    public Collection<String> members() {
        return delegate.members();
    }

    @Override
    public Optional<Value> member(String name, Optional<Value> accessedKey) {
        return delegate.member(name, accessedKey).map(resolver);
    }

    @Override
    public Value whole() {
        return resolver.apply(delegate.whole());
    }

    @Override
    public String missing(String name) {
        return delegate.missing(name);
    }
}
