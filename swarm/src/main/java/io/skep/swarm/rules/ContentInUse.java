package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Rejects a plan that removes or rotates a secret or config, but leaves out a service that uses it, as {@code -target}
 * can. The swarm would refuse the removal. This rule adds no edges.
 */
public final class ContentInUse implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            if (!(context.change(service) instanceof Change.NoOp)) {
                continue;
            }
            for (Address content :
                    ServiceSpec.of(context.spec(service).orElse(Entries.NONE)).contents()) {
                Change change = context.change(content);
                if (change instanceof Change.Delete || change instanceof Change.Replace) {
                    errors.add(Diagnostic.error(
                                    "A service still uses " + content,
                                    "This plan removes the current " + content + ", but does not update " + service
                                            + ", which uses it. The swarm would refuse the removal.")
                            .with(List.of(NextStep.manual(
                                    "Include the service in the plan, with -target=" + service + "."))));
                }
            }
        }
        return errors;
    }
}
