package io.skep.plans.core.plan;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.diff.SecretMasking;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.secret.ClearSecrets;
import io.skep.plans.core.model.secret.DeployedValues;
import io.skep.plans.core.model.secret.MountedFiles;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateFilter;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Finds sensitive values that a state holds in plaintext. This usually happens when the user marks a value as sensitive
 * after it has been applied.
 */
public final class ExposedSecrets {
    /** The key among a plan's forecasts that says that the plan removes such values. */
    static final String FORECAST = "hides_stored_values";

    static final Entries REMOVAL = Entries.NONE.with(FORECAST, Values.bool(true));

    private ExposedSecrets() {}

    /** Returns the filter that marks as sensitive, in any version of a state, what these specs and outputs have as such. */
    public static StateFilter filter(
            Map<Address, Entries> specs, Map<String, Value> outputs, UnaryOperator<String> messages) {
        return new StateFilter(
                (address, spec) ->
                        hidden(address, spec, Optional.ofNullable(specs.get(address.withoutDeposedSuffix()))),
                (name, value) -> hidden(value, outputs.getOrDefault(name, Value.NOTHING)),
                messages);
    }

    /**
     * Returns a copy of the state that a plan was made from. In the copy, each value that the plan treats as sensitive
     * is marked as sensitive.
     */
    public static State marked(State state, Plan plan) {
        Map<Address, Entries> specs = new TreeMap<>();
        plan.desired().forEach((address, resource) -> specs.put(address, resource.spec()));
        return filter(specs, plan.outputs(), UnaryOperator.identity()).apply(state);
    }

    /** Returns whether applying a plan removes sensitive values from the state. */
    public static boolean areRemovedBy(Plan plan) {
        return plan.metadata().forecasts().entries().containsKey(FORECAST);
    }

    /** Returns what a plan stores for {@link #areRemovedBy}. */
    static Entries forecast(PlanInputs inputs, SortedMap<Address, Change> changes, Map<String, Value> outputs) {
        boolean inResources = changes.entrySet().stream()
                .anyMatch(change -> inputs.stored(change.getKey())
                        .filter(stored -> isHiddenBy(change.getValue(), stored, inputs))
                        .isPresent());
        boolean inOutputs = inputs.state().outputs().entrySet().stream()
                .anyMatch(output -> !hidden(output.getValue(), outputs.getOrDefault(output.getKey(), Value.NOTHING))
                        .equals(output.getValue()));
        return inResources || inOutputs ? REMOVAL : Entries.NONE;
    }

    private static boolean isHiddenBy(Change change, ResourceState stored, PlanInputs inputs) {
        Optional<Entries> desired = inputs.desired(stored.address()).map(Resource::spec);
        if (change instanceof Change.NoOp) {
            return inputs.observed(stored.address()) instanceof Observed.Present
                    && desired.filter(spec -> exposes(stored, spec)).isPresent();
        }
        // A stack's config that leaves the topology is hidden only as a precaution. It is usually public.
        Entries harmless =
                desired.isPresent() ? stored.spec() : SecretMasking.maskUndeclared(stored.address(), stored.spec());
        return !hidden(stored.address(), stored.spec(), desired).equals(harmless);
    }

    /**
     * Returns the journal entries that rewrite the sensitive values which the state holds in clear. Most changes need no entry,
     * because they store the desired spec anyway.
     */
    static List<JournalEntry> plan(PlanInputs inputs, SortedMap<Address, Change> changes) {
        List<JournalEntry> entries = new ArrayList<>();
        changes.forEach((address, change) -> inputs.stored(address).ifPresent(stored -> {
            Optional<Resource> desired = inputs.desired(address);
            if (change instanceof Change.NoOp) {
                // Rewrite the stored spec if it exposes a secret, or if its list of ClearSecrets is out of date.
                desired.filter(resource -> exposes(stored, resource.spec())
                                || !ClearSecrets.in(stored.spec()).equals(ClearSecrets.in(resource.spec())))
                        .filter(_ -> inputs.observed(address) instanceof Observed.Present)
                        .ifPresent(resource -> entries.add(new JournalEntry.Settled(ResourceState.settled(
                                address, resource.spec(), inputs.outputs(address), resource.dependencies()))));
            } else if (change instanceof Change.Replace
                    && desired.filter(resource -> exposesFile(stored, resource.spec()))
                            .isPresent()) {
                // The old config stays in the state until it is removed, which a failed rollout puts off.
                entries.add(new JournalEntry.Settled(stored.withSpec(SecretMasking.maskContent(stored.spec()))));
            }
        }));
        return entries;
    }

    /** Returns a stored spec with what is sensitive marked as such. An earlier value of a sensitive field is sensitive too. */
    private static Entries hidden(Address address, Entries stored, Optional<Entries> desired) {
        DeployedValues deployed = new DeployedValues(desired.orElse(Entries.NONE), stored);
        if (desired.isEmpty()) {
            return deployed.hide(SecretMasking.maskUndeclared(address, stored));
        }
        Entries hidden = deployed.hide((Entries) hidden(stored, desired.get()));
        return MountedFiles.pathIn(desired.get()).isPresent() ? SecretMasking.maskContent(hidden) : hidden;
    }

    private static Value hidden(Value stored, Value desired) {
        if (!OpaqueValues.containsSecret(desired)) {
            return stored;
        } else if (desired instanceof Value.Secret(Value inner, var _) && inner.equals(stored)) {
            // With its source, the value can be computed again if this version of the state is recovered.
            return desired;
        }
        boolean isParallel = (stored instanceof Entries && desired instanceof Entries)
                || (stored instanceof Value.Items(var before)
                        && desired instanceof Value.Items(var after)
                        && before.size() == after.size()
                        && differOnlyInSecrets(before, after));
        if (isParallel) {
            return Parts.mapAlong(stored, desired, ExposedSecrets::hidden);
        }
        // A list that has its secrets marked is public in its other elements.
        return OpaqueValues.containsSecret(stored) && !SecretMasking.exposes(stored, desired)
                ? stored
                : SecretMasking.markExposed(stored, desired);
    }

    /** The elements of any other list may have moved. */
    private static boolean differOnlyInSecrets(List<Value> stored, List<Value> desired) {
        return IntStream.range(0, stored.size())
                .allMatch(index -> OpaqueValues.containsSecret(desired.get(index))
                        || OpaqueValues.containsUnknown(desired.get(index))
                        || desired.get(index).equals(stored.get(index)));
    }

    private static boolean exposes(ResourceState stored, Entries desired) {
        return exposesFile(stored, desired)
                || (OpaqueValues.containsSecret(desired) && SecretMasking.exposes(stored.spec(), desired));
    }

    /** An earlier version of a mounted file is as sensitive as the present one, with which it shares most lines. */
    private static boolean exposesFile(ResourceState stored, Entries desired) {
        return MountedFiles.pathIn(desired).isPresent() && MountedFiles.hasClearContent(stored.spec());
    }
}
