package io.skep.plans.core.plan;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.diff.SecretMasking;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.secret.ClearSecrets;
import io.skep.plans.core.model.secret.MountedFiles;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.PlanWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds sensitive values that a state holds in plaintext. This usually happens when the user marks a value as sensitive
 * after it has been applied.
 */
public final class ExposedSecrets {
    private ExposedSecrets() {}

    /** Returns the resources and outputs of a state that hold one of the desired secrets in clear. */
    public static List<String> in(State state, Map<Address, Entries> specs, Map<String, Value> outputs) {
        Stream<String> resources = state.resources().values().stream()
                .filter(stored -> exposes(stored, specs.getOrDefault(stored.address(), Entries.NONE)))
                .map(stored -> stored.address().toString());
        return Stream.concat(
                        resources,
                        state.outputs().entrySet().stream()
                                .filter(output -> SecretMasking.exposes(
                                        output.getValue(), outputs.getOrDefault(output.getKey(), Value.NOTHING)))
                                .map(output -> "output." + output.getKey()))
                .toList();
    }

    /**
     * Returns a copy of the state that a plan was made from. In the copy, each value that the plan treats as sensitive
     * is marked as sensitive.
     */
    public static State marked(State state, Plan plan) {
        TreeMap<Address, ResourceState> resources = new TreeMap<>(state.resources());
        resources.replaceAll((address, stored) -> {
            Resource desired = plan.desired().get(address);
            if (desired == null) {
                return withSpec(stored, SecretMasking.maskUndeclared(address, stored.spec()));
            }
            return exposesFile(stored, desired.spec())
                    ? withSpec(stored, SecretMasking.maskContent(stored.spec()))
                    : withSpec(stored, (Entries) SecretMasking.markExposed(stored.spec(), desired.spec()));
        });
        TreeMap<String, Value> outputs = new TreeMap<>(state.outputs());
        outputs.replaceAll(
                (name, value) -> SecretMasking.markExposed(value, plan.outputs().getOrDefault(name, Value.NOTHING)));
        return new State(state.lineage(), state.serial(), state.topology(), resources, outputs);
    }

    /** Returns whether applying a plan removes sensitive values from the state. */
    public static boolean areRemovedBy(Plan plan) {
        return plan.warnings().stream().anyMatch(PlanWarnings.STATE_HOLDS_SECRETS::matches);
    }

    /** Returns whether applying a plan updates the {@link ClearSecrets} of resources that it does not change. */
    public static boolean areMarkedBy(Plan plan) {
        return plan.warnings().stream().anyMatch(PlanWarnings.STATE_LACKS_SENSITIVE_MARKS::matches);
    }

    /**
     * Warns about sensitive values that the state holds in clear, and returns the journal entries that rewrite them.
     * Most changes need no entry, because they store the desired spec anyway.
     */
    static List<JournalEntry> plan(
            PlanInputs inputs,
            SortedMap<Address, Change> changes,
            Map<String, Value> outputs,
            Diagnostics diagnostics) {
        Map<Address, Entries> specs = new TreeMap<>();
        List<JournalEntry> entries = new ArrayList<>();
        changes.forEach((address, change) -> inputs.desired(address).ifPresent(desired -> {
            specs.put(address, desired.spec());
            // Rewrite the stored spec if it exposes a secret, or if its list of ClearSecrets is out of date.
            if (change instanceof Change.NoOp
                    && inputs.stored(address)
                            .filter(stored -> exposes(stored, desired.spec())
                                    || !ClearSecrets.in(stored.spec()).equals(ClearSecrets.in(desired.spec())))
                            .isPresent()
                    && inputs.observed(address) instanceof Observed.Present) {
                entries.add(new JournalEntry.Settled(ResourceState.settled(
                        address, desired.spec(), inputs.outputs(address), desired.dependencies())));
            } else if (change instanceof Change.Replace) {
                // The old config stays in the state until it is removed, which a failed rollout puts off.
                inputs.stored(address)
                        .filter(stored -> exposesFile(stored, desired.spec()))
                        .map(stored -> withSpec(stored, SecretMasking.maskContent(stored.spec())))
                        .ifPresent(masked -> entries.add(new JournalEntry.Settled(masked)));
            }
        }));
        List<String> exposed = in(inputs.state(), specs, outputs);
        if (!exposed.isEmpty()) {
            diagnostics.add(PlanWarnings.STATE_HOLDS_SECRETS
                    .of("The state holds sensitive values in clear: " + String.join(", ", exposed) + ".")
                    .withHint("Applying this plan replaces them with digests, which restarts nothing."));
        } else if (!entries.isEmpty()) {
            diagnostics.add(PlanWarnings.STATE_LACKS_SENSITIVE_MARKS
                    .of("The state does not yet say which of the values that it holds in clear are sensitive.")
                    .withHint(
                            "Applying this plan records that for commands such as `skep show`, and restarts nothing."));
        }
        return entries;
    }

    private static boolean exposes(ResourceState stored, Entries desired) {
        return exposesFile(stored, desired)
                || (OpaqueValues.containsSecret(desired) && SecretMasking.exposes(stored.spec(), desired));
    }

    /** An earlier version of a mounted file is as sensitive as the present one, with which it shares most lines. */
    private static boolean exposesFile(ResourceState stored, Entries desired) {
        return MountedFiles.pathIn(desired).isPresent() && MountedFiles.hasClearContent(stored.spec());
    }

    private static ResourceState withSpec(ResourceState stored, Entries spec) {
        return new ResourceState(
                stored.address(),
                spec,
                stored.outputs(),
                stored.dependencies(),
                stored.status(),
                stored.pendingSerial());
    }
}
