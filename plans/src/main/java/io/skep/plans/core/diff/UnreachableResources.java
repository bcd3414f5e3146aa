package io.skep.plans.core.diff;

import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.LockedOutException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observations;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.warning.PlanWarnings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reports the resources of one plan that could not be read. Not thread-safe. */
public final class UnreachableResources {
    private static final String SUMMARY = "Resource is unreachable";
    private static final NextStep FIX_CONNECTION =
            NextStep.manual("Fix the connection. If a host is lost for good, remove it from the topology.");

    private final Map<Observed.Unreachable, Diagnostic> errorsByCause = new HashMap<>();
    private final Observations observations;

    /** Creates the reporter of a plan with these observations. */
    public UnreachableResources(Observations observations) {
        this.observations = observations;
    }
    /**
     * Returns the error for a resource. Resources with the same cause, such as all those of a swarm that has no manager,
     * share the error of the first one, so that the plan shows it once.
     *
     * @param isConsequence whether one of the resource's dependencies has been reported
     */
    public Diagnostic error(Resource resource, Observed.Unreachable cause, boolean isConsequence) {
        return errorsByCause.computeIfAbsent(
                cause, _ -> isConsequence ? consequence(resource, cause) : first(resource, cause));
    }

    /** Returns the notice for a resource that may become reachable through the plan. */
    public static Diagnostic notRefreshed(Address address, String reason) {
        return PlanWarnings.RESOURCE_NOT_REFRESHED.about(
                address,
                address + " is not reachable yet: " + reason + ". This plan assumes that it is as the state has it.");
    }

    private Diagnostic first(Resource resource, Observed.Unreachable cause) {
        NextStep fix = observations.silences().values().stream().anyMatch(Reachability::isLockedOut)
                ? NextStep.manual(LockedOutException.ADVICE)
                : FIX_CONNECTION;
        return Diagnostic.error(SUMMARY, resource.address() + " (" + resource.location() + "): " + cause.reason() + ".")
                .with(cause.nextSteps().isEmpty() ? List.of(fix) : cause.nextSteps());
    }

    private static Diagnostic consequence(Resource resource, Observed.Unreachable cause) {
        return Diagnostic.error(SUMMARY, resource.address() + " is also unreachable: " + cause.reason() + ".")
                .with(cause.nextSteps());
    }
}
