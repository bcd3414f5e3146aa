package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.prepare.StorageChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a new {@code data_root} or {@code storage_driver} for a node that stays in its swarm, because the engine
 * would start without its membership. {@link StorageChange} makes a fuller check on the host during the apply. This one
 * reports the common case in the plan.
 */
public final class MembersKeepStorage implements PlanCheck {
    private static final String DATA_ROOT = "data_root";
    private static final String STORAGE_DRIVER = "storage_driver";

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Address engine : context.desiredAddresses(EngineType.KIND)) {
            if (staysMember(context, engine.node())
                    && context.change(engine) instanceof Change.Update update
                    && isRunning(update)) {
                update.differences()
                        .forEach(difference ->
                                refusal(context, engine, difference).ifPresent(errors::add));
            }
        }
        return errors;
    }

    private static boolean staysMember(PlanContext context, Address node) {
        return context.observed(node) instanceof Observed.Present
                && (context.change(node) instanceof Change.NoOp || context.change(node) instanceof Change.Update);
    }

    /** Only a running engine reports the values in use. For a stopped engine, the change may be what repairs it. */
    private static boolean isRunning(Change.Update update) {
        return update.before().get(EngineSpec.RUNNING).equals(EngineSpec.TRUE);
    }

    private static Optional<Diagnostic> refusal(PlanContext context, Address engine, Difference difference) {
        if (!List.of(DATA_ROOT, STORAGE_DRIVER).contains(difference.path())
                || !(difference.before() instanceof Value.Text(String inUse))
                || !(difference.after() instanceof Value.Text(String next))
                || StorageChange.withoutRemapping(inUse).equals(next)) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.error(
                        "A node's storage cannot change in place",
                        context.describe(engine) + " has " + difference.path() + " = \"" + inUse + "\". With \"" + next
                                + "\", the engine would start without the data that it has now.")
                .withHint(
                        difference.path().equals(DATA_ROOT)
                                ? StorageChange.howToMove(StorageChange.withoutRemapping(inUse), next) + "."
                                : "Keep the value, or replace the host with -replace=" + engine.host() + "."));
    }
}
