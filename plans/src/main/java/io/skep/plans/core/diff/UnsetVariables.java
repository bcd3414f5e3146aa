package io.skep.plans.core.diff;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.secret.OutsideSecrets;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Stops a plan from erasing a deployed secret just because its variable is not set on this machine.
 *
 * <p>For example, a stack was deployed with {@code DB_PASSWORD} from an env file, and a colleague plans without that
 * file. Only the planner can see the state, so the stack's block lists its unset variables in the spec ({@link #mark}).
 * The planner checks the list ({@link #check}) and removes it ({@link #unmark}), so it is neither shown nor stored.
 */
public final class UnsetVariables {
    public static final String ATTRIBUTE = "unset_variables";

    private UnsetVariables() {}

    public static Resource mark(Resource resource, List<String> names) {
        return names.isEmpty() ? resource : resource.withSpec(resource.spec().with(ATTRIBUTE, Values.texts(names)));
    }

    public static Resource unmark(Resource resource) {
        return resource.spec().entries().containsKey(ATTRIBUTE)
                ? resource.withSpec(resource.spec().with(ATTRIBUTE, Value.NOTHING))
                : resource;
    }

    /** Returns an error if the resource would lose a sensitive value only because its variable is not set here. */
    public static Optional<Diagnostic> check(Resource marked, Entries stored) {
        List<String> lost = Values.textsOf(marked.spec(), ATTRIBUTE).stream()
                .filter(name -> reads(stored, name) && !reads(marked.spec(), name))
                .toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.error(
                        "Sensitive variable not set",
                        marked.address() + " is deployed with a sensitive value from " + String.join(", ", lost)
                                + ", which is not set here. The plan would erase that value, or put a default in its place.")
                .withHint("Copy the env file from where the stack was deployed, or set the variable in the environment."
                        + " To clear the value on purpose, set the variable to the empty string."
                        + " If it is no longer used, remove it from the Compose file and the stack's `sensitive`."));
    }

    /** Returns whether a secret within a value is computed from a variable, which its source then names. */
    private static boolean reads(Value value, String name) {
        return OpaqueValues.leaves(value).anyMatch(leaf -> switch (leaf) {
            case Value.Secret secret -> reads(secret.source(), name);
            case Value.Masked masked -> reads(masked.source(), name);
            default -> false;
        });
    }

    private static boolean reads(Value.Source source, String name) {
        boolean namesIt = !OutsideSecrets.isVariable(source)
                && Pattern.compile("\\b" + Pattern.quote(name) + "\\b")
                        .matcher(source.expression())
                        .find();
        return namesIt
                || source.captured().get(OutsideSecrets.DECLARED).equals(Values.text(name))
                || reads(source.captured(), name);
    }
}
