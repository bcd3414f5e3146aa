package io.skep.swarm.stack.compose.variables;

import io.skep.plans.core.model.secret.OutsideSecrets;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Gives the variables of one env file as they go to a container: hidden, unless the stack declares them public.
 *
 * @param format see {@link EnvFileSecrets#format}
 * @param environment gives the stack's variables in the same form
 * @param earlier gives those of the preceding env files
 */
public record EnvFileValues(
        String path,
        String format,
        EnvFile.Parsed parsed,
        Function<String, Optional<Value>> environment,
        Function<String, Optional<Value>> earlier,
        UnknownMarks unknowns) {

    /** Returns the value of a variable that the file sets. One that interpolates a hidden variable is never public. */
    public Value get(String name) {
        return get(name, /* mayBePublic= */ true);
    }

    public Entries all() {
        Map<String, Value> values = new TreeMap<>();
        parsed.variables().keySet().forEach(name -> values.put(name, get(name)));
        return Entries.of(values);
    }

    /** Returns the value of a variable that the user has called a secret. */
    public Value sensitive(String name) {
        Value value = get(name, /* mayBePublic= */ false);
        return value instanceof Value.Secret(Value text, Source source) && OutsideSecrets.isVariable(source)
                ? new Value.Secret(
                        text,
                        new Source(
                                source.expression(),
                                source.captured().with(OutsideSecrets.DECLARED, Values.text(name))))
                : value;
    }

    private Value get(String name, boolean mayBePublic) {
        Value plain = unknowns.restore(Values.text(parsed.variables().getOrDefault(name, "")));
        EnvFile.Assignment assignment = parsed.assignments().get(name);
        if (assignment == null || plain.equals(Values.text(""))) {
            return plain;
        } else if (parsed.inheritedNames().contains(name)) {
            return environment.apply(name).orElse(plain);
        }
        Map<String, Value> fromEnvironment = new TreeMap<>();
        Map<String, Value> fromEarlier = new TreeMap<>();
        boolean isPublic = mayBePublic;
        for (EnvFile.Assignment used : withInterpolated(assignment)) {
            isPublic &= unknowns.sensitive().isPublic(used.name());
            used.environment().forEach(key -> environment.apply(key).ifPresent(v -> fromEnvironment.put(key, v)));
            used.earlier().forEach(key -> earlier.apply(key).ifPresent(v -> fromEarlier.put(key, v)));
        }
        Source source = EnvFileSecrets.source(path, format, name, Entries.of(fromEnvironment), Entries.of(fromEarlier));
        if (isPublic && !OpaqueValues.containsSecret(source.captured())) {
            return plain;
        }
        return plain instanceof Value.Later
                ? FutureSecrets.mark(new Value.Later(source, OpaqueValues.origins(List.of(source.captured()))))
                : new Value.Secret(OpaqueValues.reveal(plain), source);
    }

    /** Returns an assignment, and those of the same file that it interpolates, directly or not. */
    private static Set<EnvFile.Assignment> withInterpolated(EnvFile.Assignment assignment) {
        Set<EnvFile.Assignment> found = new HashSet<>();
        Deque<EnvFile.Assignment> pending = new ArrayDeque<>(List.of(assignment));
        while (!pending.isEmpty()) {
            EnvFile.Assignment next = pending.pop();
            if (found.add(next)) {
                pending.addAll(next.lines());
            }
        }
        return found;
    }
}
