package io.skep.plans.core.model.secret;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Source;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes an unknown or secret value from its source expression. The same outputs and sensitive variables always give
 * the same value, and there are no side effects. A missing sensitive variable causes a {@link
 * io.skep.plans.failure.UserError} that names it. Thread-safe.
 */
@FunctionalInterface
public interface ValueResolver {

    /**
     * Computes the value as far as possible. A part that needs a missing or unknown output stays unknown. Returns empty
     * if nothing more is known than before. A value derived from a sensitive variable is a secret.
     */
    Optional<Value> resolve(Source source, Function<Origin, Optional<Value>> outputs);
}
