package io.skep.cli.operation;

import io.skep.cli.session.CommandSession;
import io.skep.cli.warning.CommandWarnings;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.ExposedSecrets;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Masked;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Warns that old versions of the state still hold sensitive values in clear. This happens when the user marks a value
 * as sensitive after it was stored: the apply removes the value from the current state, but not from earlier
 * generations.
 */
final class EarlierCopies {
    private EarlierCopies() {}

    /**
     * Returns a warning that names the state generations that still hold sensitive values in clear. Returns no warning
     * unless the plan removes such values from the current state.
     */
    static List<Diagnostic> find(CommandSession session, Plan plan, ValueResolver resolver, State state) {
        if (!ExposedSecrets.areRemovedBy(plan)) {
            return List.of();
        }
        DeferredValues values = new DeferredValues(
                resolver,
                address -> state.resource(address).map(ResourceState::outputs).orElse(Entries.NONE));
        Map<Address, Entries> specs = new TreeMap<>();
        plan.desired().forEach((address, resource) -> specs.put(address, (Entries) values.unmask(resource.spec())));
        Map<String, Value> outputs = new TreeMap<>(plan.outputs());
        // Apply does not need the variables that only outputs use, so they may not be set.
        outputs.replaceAll((_, output) -> output instanceof Masked ? Value.NOTHING : output);
        BackendStateStore store = session.backend().store();
        TreeSet<Long> serials = new TreeSet<>(Set.of(plan.serial()));
        store.generations().list().stream()
                .filter(generation -> generation
                        .state()
                        .filter(earlier ->
                                !ExposedSecrets.in(earlier, specs, outputs).isEmpty())
                        .isPresent())
                .forEach(generation -> serials.add(generation.serial()));
        String names = serials.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return List.of(CommandWarnings.SECRETS_IN_GENERATIONS
                .of("They are in clear in the snapshots and journals of "
                        + Wording.plural(serials.size(), "generation") + " " + names + " in "
                        + store.location()
                        + ". Saved plans, logs and backups may hold them too.")
                .withHint("Rotate the values. Run `" + session.skep().invocation()
                        + " state generations` to list the generations."));
    }
}
