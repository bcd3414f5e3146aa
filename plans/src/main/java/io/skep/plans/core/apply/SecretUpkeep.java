package io.skep.plans.core.apply;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.ExposedSecrets;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateFilter;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.PlanWarnings;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What an apply does for the secrets of its plan outside the new state: in the index of digests, and in earlier generations. */
final class SecretUpkeep {
    private final OperationContext context;
    private final Plan plan;
    private final List<Resource> unmasked;

    SecretUpkeep(OperationContext context, Plan plan) {
        this.context = context;
        this.plan = plan;
        DeferredValues values = new DeferredValues(context.resolver(), _ -> Entries.NONE);
        this.unmasked = plan.isCommand()
                ? List.of()
                : plan.desired().values().stream()
                        .map(resource -> resource.withSpec((Entries) values.unmask(resource.spec())))
                        .toList();
    }

    void recallDigests() {
        context.store().recallDigests(unmasked);
    }

    /** Runs before the journal is opened, and after the plan's checksum has computed every digest. */
    void beforeJournal() {
        if (plan.metadata().selection().equals(PlanMetadata.Selection.ALL)) {
            context.store().saveDigests(plan.lineage(), unmasked, /* isApplied= */ true);
        }
        if (ExposedSecrets.areRemovedBy(plan)) {
            context.store().requestCleanup();
        }
    }

    /** Hides in the earlier generations what is sensitive now. */
    List<Diagnostic> cleanGenerations(State current) {
        if (!ExposedSecrets.areRemovedBy(plan)) {
            return List.of();
        }
        Map<Address, Entries> specs = new TreeMap<>();
        for (ResourceState stored : current.resources().values()) {
            specs.put(stored.address(), stored.spec());
        }
        unmasked.forEach(resource -> specs.put(resource.address(), resource.spec()));
        // Earlier generations have a moved resource at its former address.
        plan.metadata().moves().forEach((to, from) -> specs.putIfAbsent(from, specs.getOrDefault(to, Entries.NONE)));
        StateFilter filter = ExposedSecrets.filter(specs, plan.outputs(), context.redactor()::redact);
        try {
            return context.store().cleanGenerations(current, filter).stream()
                    .map(reason -> PlanWarnings.SECRETS_IN_GENERATIONS.of(
                            "An earlier version of the state may hold sensitive values in clear. " + reason))
                    .toList();
        } catch (UncheckedIOException e) {
            return List.of(PlanWarnings.SECRETS_IN_GENERATIONS
                    .of("Earlier generations of the state still hold sensitive values in clear. " + e.getMessage())
                    .withHint("The next apply tries again."));
        }
    }
}
