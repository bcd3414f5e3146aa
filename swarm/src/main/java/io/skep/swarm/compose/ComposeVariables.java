package io.skep.swarm.compose;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The variables available for interpolation in a Compose file. The {@code stack} block takes precedence over the
 * process environment, which takes precedence over {@code .env}.
 *
 * @param block the {@code environment} of the {@code stack} block, which may contain sensitive values
 * @param process the process environment
 * @param dotEnv the variables defined in {@code .env}
 */
public record ComposeVariables(Entries block, Map<String, String> process, Map<String, FileVariable> dotEnv) {

    /**
     * Returns a copy that falls back to the variables of another {@code .env} file, such as that of an included Compose
     * file.
     */
    ComposeVariables withFallback(Map<String, FileVariable> fallback) {
        Map<String, FileVariable> merged = new TreeMap<>(fallback);
        merged.putAll(dotEnv);
        return new ComposeVariables(block, process, merged);
    }

    /** Returns the value of a variable as plain text, even if it is sensitive. */
    Optional<String> text(String name) {
        return value(name).flatMap(value -> Values.textOf(Entries.NONE.with(name, value), name));
    }

    /** Returns whether a variable is set only in {@code .env}. */
    public boolean isFromFile(String name) {
        return block.get(name) instanceof Value.Nothing && !process.containsKey(name) && dotEnv.containsKey(name);
    }

    /** Returns whether a variable is sensitive. */
    public boolean isSensitive(String name) {
        return sensitiveValue(name).isPresent();
    }

    /**
     * Returns the value of a variable that is sensitive in the block, or that {@code .env} derives from a sensitive
     * variable.
     */
    Optional<Secret> sensitiveValue(String name) {
        return value(name).filter(Secret.class::isInstance).map(Secret.class::cast);
    }

    /** Returns the value of a variable, which may be sensitive. */
    public Optional<Value> value(String name) {
        if (!(block.get(name) instanceof Value.Nothing)) {
            return Optional.of(block.get(name));
        }
        String processValue = process.get(name);
        return Optional.ofNullable(processValue)
                .<Value>map(Values::text)
                .or(() -> Optional.ofNullable(dotEnv.get(name)).map(this::fromFile));
    }

    /**
     * Returns the value of a {@code .env} variable. An exact copy of a secret is returned as that secret, so that a
     * saved plan can recompute it.
     */
    private Value fromFile(FileVariable variable) {
        Value text = Values.text(variable.text());
        return variable.derivedFrom()
                .<Value>map(secret -> secret.inner().equals(text) ? secret : new Secret(text, source(variable.name())))
                .orElse(text);
    }

    /** Returns the value of a variable as a secret whose source expression can read it again during apply. */
    public Optional<Value> asSecret(String name) {
        return value(name).map(value -> value instanceof Value.Text ? new Secret(value, source(name)) : value);
    }

    /**
     * Returns an expression that reads a variable again. It reads {@code .env} if only that file sets the variable and
     * the value is a single-line literal. Otherwise it reads the process environment.
     */
    private Source source(String name) {
        Source environment = new Source("environment(" + ValuePrinter.quote(name) + ")", Entries.NONE);
        return process.containsKey(name)
                ? environment
                : Optional.ofNullable(dotEnv.get(name))
                        .flatMap(FileVariable::source)
                        .orElse(environment);
    }
}
