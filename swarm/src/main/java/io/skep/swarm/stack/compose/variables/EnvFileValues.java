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
 * @param unknowns has the values that only the apply will know, and tells which variables are declared public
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

    /** Returns the value of a variable that the user has called a secret. Output is searched for it, however plain. */
    public Value sensitive(String name) {
        Value value = get(name, /* mayBePublic= */ false);
        if (value instanceof Value.Secret(Value text, Source source) && OutsideSecrets.isVariable(source)) {
            Entries declared = source.captured().with(OutsideSecrets.DECLARED, Values.text(name));
            return new Value.Secret(text, new Source(source.expression(), declared));
        }
        return value;
    }

    private Value get(String name, boolean mayBePublic) {
        Value plain = unknowns.restore(Values.text(parsed.variables().getOrDefault(name, "")));
        EnvFile.Assignment assignment = parsed.assignments().get(name);
        if (assignment == null || plain.equals(Values.text(""))) {
            return plain; // nothing to hide
        } else if (parsed.inheritedNames().contains(name)) {
            return environment.apply(name).orElse(plain); // a bare NAME, which the stack has hidden if need be
        }
        Set<EnvFile.Assignment> used = withInterpolated(assignment);
        Source source = sourceOf(name, used);
        boolean isPublic = mayBePublic
                && used.stream().allMatch(each -> unknowns.sensitive().isPublic(each.name()))
                && !OpaqueValues.containsSecret(source.captured());
        return isPublic ? plain : hidden(plain, source);
    }

    /** A saved plan has no secret's text. It has this source, which lets the apply read and interpolate it again. */
    private Source sourceOf(String name, Set<EnvFile.Assignment> used) {
        Map<String, Value> fromEnvironment = new TreeMap<>();
        Map<String, Value> fromEarlier = new TreeMap<>();
        for (EnvFile.Assignment each : used) {
            each.environment().forEach(key -> environment.apply(key).ifPresent(v -> fromEnvironment.put(key, v)));
            each.earlier().forEach(key -> earlier.apply(key).ifPresent(v -> fromEarlier.put(key, v)));
        }
        return EnvFileSecrets.source(path, format, name, Entries.of(fromEnvironment), Entries.of(fromEarlier));
    }

    /** Returns the value as a secret. One that only the apply will know is marked to become a secret then. */
    private static Value hidden(Value plain, Source source) {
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
                pending.addAll(next.interpolated());
            }
        }
        return found;
    }
}
