package io.skep.plans.core.model.secret;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hides what a stack has deployed, unless it is known not to have come from outside. The swarm does not tell where a value
 * came from, and it may hold one that neither spec has: after a rollback, a killed apply or {@code docker stack deploy}.
 *
 * @param desired the desired spec, or {@link Entries#NONE}
 * @param stored the stored spec, or {@link Entries#NONE}
 */
public record DeployedValues(Entries desired, Entries stored) {
    /** The key in a spec's {@link ResourceState#OUTSIDE_VALUES} which says that it holds none of them in clear. */
    public static final String HIDDEN = "hidden";

    /** The fields in which a stack hides values from outside, without list indexes. */
    private static final Pattern FIELDS = Pattern.compile(
            "(?s)(env|command|args|user|groups|workdir|hosts|dns|sysctls"
                    + "|health\\.command|log\\.options|ping|mount\\.volume\\.options|value"
                    + "|(labels|container_labels|mount\\.volume\\.labels)(?!\\.(com\\.docker\\.stack|io\\.skep|skep)\\.))(\\..*)?");

    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
    private static final Value.Source OBSERVED = new Value.Source("", Entries.NONE);

    /** Returns a planned change with its old values hidden. */
    public Change hideBefore(Change change) {
        if (change.valuesBefore().filter(this::isOfStack).isEmpty()) {
            return change;
        }
        Entries before = hide(change.valuesBefore().orElseThrow());
        List<Difference> differences =
                change.differences().stream().map(this::hide).toList();
        return switch (change) {
            case Change.Update update -> new Change.Update(change.address(), before, update.after(), differences);
            case Change.Replace replace ->
                new Change.Replace(
                        change.address(),
                        before,
                        replace.after(),
                        differences,
                        replace.createBeforeDestroy(),
                        replace.cause());
            case Change.Delete delete -> new Change.Delete(change.address(), before, delete.reason());
            case Change.Create _, Change.NoOp _, Change.Forget _ -> change;
        };
    }

    /** Returns a drift, which leads from stored to observed values, with both sides hidden. */
    public Change hideDrift(Change drift) {
        return hideBefore(drift) instanceof Change.Update update && isOfStack(update.before())
                ? new Change.Update(
                        update.address(),
                        update.before(),
                        hide(update.after()),
                        update.differences().stream()
                                .map(found -> found.withValues(found.before(), hide(fieldOf(found), found.after())))
                                .toList())
                : hideBefore(drift);
    }

    /** Returns the observed or stored values of a resource, with those hidden that may have come from outside. */
    public Entries hide(Entries values) {
        return isOfStack(values) ? hideUnshown(values) : values;
    }

    /** Like {@link #hide(Entries)}, whether or not the resource is a stack's. */
    public Entries hideUnshown(Entries values) {
        return Parts.mapEntries(values, this::hide);
    }

    /** Of a stack's resources, only its services have containers, and so the label on them. */
    private boolean isOfStack(Entries values) {
        return hidesValues(desired)
                || hidesValues(stored)
                || Values.entriesOf(values, "container_labels").entries().containsKey(MountedFiles.STACK_LABEL);
    }

    /** Without this mark, any value of a spec may have come from outside. */
    private static boolean hidesValues(Entries spec) {
        return Values.boolOf(Values.entriesOf(spec, ResourceState.OUTSIDE_VALUES), HIDDEN)
                .orElse(false);
    }

    private Difference hide(Difference difference) {
        return difference.withValues(hide(fieldOf(difference), difference.before()), difference.after());
    }

    private static String fieldOf(Difference difference) {
        return INDEX.matcher(difference.path())
                .replaceAll("")
                .replace("[\"", ".")
                .replace("\"]", "");
    }

    private Value hide(String field, Value value) {
        String attribute = field.split("\\.", 2)[0];
        Set<String> shown = Stream.of(desired, hidesValues(stored) ? stored : Entries.NONE)
                .flatMap(spec -> OpaqueValues.texts(spec.get(attribute)))
                .collect(Collectors.toSet());
        return hide(field, value, shown);
    }

    private static Value hide(String field, Value value, Set<String> shown) {
        return switch (value) {
            case Entries entries -> Parts.mapEntries(entries, (key, inner) -> hide(field + "." + key, inner, shown));
            case Value.Text(String text)
            when !text.isEmpty()
                    && !shown.contains(text)
                    && FIELDS.matcher(field).matches() -> new Value.Secret(value, OBSERVED);
            default -> OpaqueValues.mapElements(value, item -> hide(field, item, shown));
        };
    }
}
