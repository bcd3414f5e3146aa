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
 * The variables a Compose file sees: those of the stack's block, then those of the process, then those of {@code .env}.
 *
 * @param block {@code environment} of the block; may hold secrets
 * @param process the process's environment
 * @param file what {@code .env} says
 */
public record ComposeVariables(Entries block, Map<String, String> process, Map<String, FileVariable> file) {

    /** The same with another {@code .env} under it: of an included file. */
    ComposeVariables under(Map<String, FileVariable> more) {
        Map<String, FileVariable> all = new TreeMap<>(more);
        all.putAll(file);
        return new ComposeVariables(block, process, all);
    }

    /** The value of a variable in clear. */
    Optional<String> text(String name) {
        return value(name).flatMap(value -> Values.textOf(Entries.NONE.with(name, value), name));
    }

    /** Whether only {@code .env} sets a variable. */
    public boolean isFromFile(String name) {
        return block.get(name) instanceof Value.Nothing && !process.containsKey(name) && file.containsKey(name);
    }

    /** Whether a variable is secret. */
    public boolean secret(String name) {
        return sensitive(name).isPresent();
    }

    /** The value of a variable that is sensitive in the block, or that {@code .env} derives from one. */
    Optional<Secret> sensitive(String name) {
        return value(name).filter(Secret.class::isInstance).map(Secret.class::cast);
    }

    /** The value of a variable, which may be secret. */
    public Optional<Value> value(String name) {
        if (!(block.get(name) instanceof Value.Nothing)) {
            return Optional.of(block.get(name));
        }
        String found = process.get(name);
        return Optional.ofNullable(found)
                .<Value>map(Values::text)
                .or(() -> Optional.ofNullable(file.get(name)).map(this::fromFile));
    }

    /** A plain copy of a secret is that secret, so a saved plan can compute it again. */
    private Value fromFile(FileVariable variable) {
        Value text = Values.text(variable.text());
        return variable.derivedFrom()
                .<Value>map(secret -> secret.inner().equals(text) ? secret : new Secret(text, source(variable.name())))
                .orElse(text);
    }

    /** The value of a variable as a secret, whose source says where it is to be had again. */
    public Optional<Value> asSecret(String name) {
        return value(name).map(value -> value instanceof Value.Text ? new Secret(value, source(name)) : value);
    }

    /** The environment, or {@code .env} where that alone has it and says it in one line. */
    private Source source(String name) {
        Source environment = new Source("environment(" + ValuePrinter.quoted(name) + ")", Entries.NONE);
        return process.containsKey(name)
                ? environment
                : Optional.ofNullable(file.get(name))
                        .flatMap(FileVariable::again)
                        .orElse(environment);
    }
}
