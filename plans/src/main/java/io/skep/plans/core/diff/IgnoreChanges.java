package io.skep.plans.core.diff;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.IgnoredParts;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.secret.ClearSecrets;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Implements {@code ignore_changes}: the ignored parts of an existing resource keep their observed values. */
public final class IgnoreChanges {

    /** The expression of an outdated secret, and the name under which it captures the original. Stored in plans and states. */
    public static final String OUTDATED = "outdated_secret";

    private IgnoreChanges() {}

    /** Returns the desired spec with every ignored part set to its current value, or to the stored one if it is secret. */
    public static Entries apply(PlanInputs inputs, Address address, Entries desired, Entries observed) {
        Entries stored = inputs.storedSpec(address);
        List<String> keptBySteps = Diffing.of(inputs.types().of(address)).keptBySteps();
        // An engine hides the texts that it finds on the host. A step of a saved plan must write an ignored one back,
        // so it needs the text.
        Entries current = address.is(Kinds.ENGINE) ? (Entries) OpaqueValues.reveal(observed) : observed;
        Entries result = desired;
        for (List<String> path : ignoredPaths(inputs.directives().lifecycle(address), desired, stored)) {
            if (!keptBySteps.contains(keyOf(path.getFirst()))) {
                result = keepCurrentValue(inputs.differ(), result, stored, current, path);
            }
        }
        return result;
    }

    /**
     * Returns the ignored secrets that a change of the resource overwrites all the same, so that the plan shows them. The state
     * has only a secret's expression, so a step that must send one sends what the expression gives now.
     *
     * @param spec the result of {@link #apply}
     * @param unmask computes the stored secrets in a value
     */
    public static List<Difference> overwritten(
            PlanInputs inputs, Address address, Entries spec, Entries observed, UnaryOperator<Value> unmask) {
        Lifecycle lifecycle = inputs.directives().lifecycle(address);
        ResourceType type = inputs.types().of(address);
        Diffing diffing = Diffing.of(type);
        Entries sent = Entries.NONE;
        for (List<String> path : ignoredPaths(lifecycle, spec, Entries.NONE)) {
            String key = keyOf(path.getFirst());
            if (OpaqueValues.containsSecret(spec.get(key))
                    && !diffing.keptBySteps().contains(key)
                    && !diffing.leavesIgnored(path, spec)) {
                sent = sent.with(key, unmask.apply(spec.get(key)));
            }
        }
        return inputs.differ().differences(type.schema(), sent, Entries.NONE, observed).stream()
                .filter(difference -> isIgnored(lifecycle, difference) && !difference.forcesReplacement())
                .toList();
    }

    /** Returns what a lifecycle ignores, in the form of {@link IgnoredParts#fields}. */
    public static List<String> fields(Lifecycle lifecycle) {
        return lifecycle.ignoresAll()
                ? List.of(IgnoredParts.ALL)
                : lifecycle.ignoredPaths().stream()
                        .map(path -> path.stream().map(IgnoreChanges::keyOf).collect(Collectors.joining(".")))
                        .toList();
    }

    /** Returns what the refreshes for one plan are told. */
    public static IgnoredParts forRefresh(Topology topology, State state, ResourceTypes types, boolean destroy) {
        Predicate<Address> asks = address -> !Kinds.isFromProvider(address.kind())
                && !Diffing.of(types.of(address)).keptBySteps().isEmpty();
        TreeMap<Address, List<String>> fields = new TreeMap<>();
        topology.resources().keySet().stream()
                .filter(asks)
                .forEach(address ->
                        fields.put(address, fields(topology.directives().lifecycle(address))));
        return new IgnoredParts(
                fields,
                state.resources().keySet().stream()
                        .filter(address ->
                                (destroy || !topology.resources().containsKey(address)) && asks.test(address))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /**
     * Returns a replacement that shows and stores the present values of ignored secrets. The state does not have the former ones, so
     * the new object cannot get them.
     */
    public static Change.Replace withPresentSecrets(PlanInputs inputs, Change.Replace replace, Entries desired) {
        Entries after = (Entries) renewed(replace.after(), desired);
        if (after.equals(replace.after())) {
            return replace;
        }
        Address address = replace.address();
        List<Difference> differences = new ArrayList<>(replace.differences());
        inputs.differ().differences(inputs.types().of(address).schema(), after, Entries.NONE, replace.before()).stream()
                .filter(found -> isIgnored(inputs.directives().lifecycle(address), found)
                        && differences.stream()
                                .noneMatch(listed -> listed.path().equals(found.path())))
                .forEach(differences::add);
        return new Change.Replace(
                address, replace.before(), after, differences, replace.createBeforeDestroy(), replace.cause());
    }

    private static Value renewed(Value kept, Value desired) {
        if (OpaqueValues.leaves(kept).noneMatch(leaf -> leaf instanceof Value.Masked secret && isOutdated(secret))) {
            return kept;
        }
        if (kept instanceof Entries entries && desired instanceof Entries present) {
            return Entries.NONE.updatedWith(Parts.mapEntries(entries, (key, part) -> renewed(part, present.get(key))));
        }
        return desired;
    }

    /** Returns whether a stored secret was kept although its expression gives another value by now. */
    public static boolean isOutdated(Value.Masked secret) {
        return secret.source().expression().equals(OUTDATED);
    }

    private static Value outdated(Value stored) {
        return stored instanceof Value.Masked secret && !isOutdated(secret)
                ? new Value.Masked(secret.digest(), new Value.Source(OUTDATED, Entries.NONE.with(OUTDATED, secret)))
                : OpaqueValues.mapElements(stored, IgnoreChanges::outdated);
    }

    /** Returns whether a difference is ignored. */
    public static boolean isIgnored(Lifecycle lifecycle, Difference difference) {
        return lifecycle.ignoresAll()
                || lifecycle.ignoredPaths().stream()
                        .anyMatch(path -> isWithin(dotted(difference.path()), dotted(format(path))));
    }

    /** {@code env.MODE} and {@code env["MODE"]} name the same entry. */
    private static String dotted(String path) {
        return path.replaceAll("\\[\"([\\w-]+)\"]", ".$1");
    }

    /** Returns whether {@code path} equals {@code outer} or is nested inside it. */
    public static boolean isWithin(String path, String outer) {
        return path.equals(outer) || path.startsWith(outer + ".") || path.startsWith(outer + "[");
    }

    /**
     * Joins path segments into the format of {@link Difference#path}. Each segment keeps its {@code .name} or {@code
     * ["key"]} form, although both forms select the same entry of a spec.
     */
    public static String format(List<String> path) {
        return String.join("", path).substring(1);
    }

    static List<List<String>> ignoredPaths(Lifecycle lifecycle, Entries desired, Entries stored) {
        if (!lifecycle.ignoresAll()) {
            return lifecycle.ignoredPaths();
        }
        TreeSet<String> keys = new TreeSet<>(desired.entries().keySet());
        keys.addAll(stored.entries().keySet());
        keys.remove(ClearSecrets.ATTRIBUTE);
        keys.remove(ResourceState.DECLARED_BY);
        keys.remove(ResourceState.OUTSIDE_VALUES);
        return keys.stream().map(key -> List.of("." + key)).toList();
    }

    private static Entries keepCurrentValue(
            Differ differ, Entries desired, Entries stored, Entries observed, List<String> path) {
        String key = keyOf(path.getFirst());
        if (path.size() == 1) {
            Value storedValue = stored.get(key);
            boolean secret = OpaqueValues.containsSecret(storedValue) || OpaqueValues.containsSecret(desired.get(key));
            boolean markedLater =
                    secret && OpaqueValues.reveal(desired.get(key)).equals(storedValue);
            if (secret && differ.differ(desired.get(key), storedValue)) {
                return desired.with(key, outdated(storedValue));
            }
            Value result = markedLater ? desired.get(key) : secret ? storedValue : observed.get(key);
            return desired.with(key, result);
        }
        if (OpaqueValues.isSecret(desired.get(key))) {
            // A map that is sensitive as a whole has no parts, and is compared as a whole.
            return desired;
        }
        Value whole = desired.get(key);
        String part = keyOf(path.get(1));
        Entries arguments = Entries.NONE.with("value", whole).with("key", new Value.Text(part));
        Entries inner = keepCurrentValue(
                differ,
                whole instanceof Value.Later
                        ? Entries.NONE.with(part, later("try(value[key], null)", arguments))
                        : Differ.asEntries(whole),
                Differ.asEntries(stored.get(key)),
                Differ.asEntries(observed.get(key)),
                path.subList(1, path.size()));
        if (whole instanceof Value.Later) {
            return desired.with(
                    key,
                    later(
                            "merge({ for k, v in merge({}, value) : k => v if k != key }, kept)",
                            arguments.with("kept", inner)));
        }
        boolean absent = inner.entries().isEmpty() && desired.get(key) instanceof Value.Nothing;
        return absent ? desired : desired.with(key, inner);
    }

    private static Value later(String expression, Entries arguments) {
        return new Value.Later(new Value.Source(expression, arguments), OpaqueValues.origins(List.of(arguments)));
    }

    /** Returns the key of a path segment: {@code labels} for {@code .labels}, {@code size} for {@code ["size"]}. */
    public static String keyOf(String segment) {
        return segment.startsWith(".") ? segment.substring(1) : segment.substring(2, segment.length() - 2);
    }
}
