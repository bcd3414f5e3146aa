package io.skep.plans.core.diff;

import io.skep.plans.core.config.EvaluationStatus.Awaits;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.warning.TopologyWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the replacement of one of skep's own resources that is forced only by an unknown value, which may well stay
 * the same.
 *
 * <p>For example, a provider updates a VM's tags and declares the VM's address unknown until apply. A node that
 * advertises that address would be replaced, probably for nothing. The values of a new object are taken to differ, as
 * in Terraform.
 */
public final class UncertainReplacement {

    /** The kinds whose data or tasks go with them. The others get a warning, because the value may as well change. */
    private static final Set<String> REFUSED = Set.of(Kinds.HOST, Kinds.SWARM, Kinds.VOLUME, Kinds.SERVICE);

    private UncertainReplacement() {}

    /** Returns an error or a warning if all the differences that force a replacement are such values. */
    public static Optional<Diagnostic> check(
            Resource resource, List<Difference> differences, Map<Address, Change> changes, PlanInputs inputs) {
        List<Difference> forcing =
                differences.stream().filter(Difference::forcesReplacement).toList();
        if (forcing.isEmpty() || !forcing.stream().allMatch(difference -> mayVanish(difference, changes, inputs))) {
            return Optional.empty();
        }
        Difference first = forcing.getFirst();
        Diagnostic error = Diagnostic.error(
                "Value not known until apply",
                resource.address().block() + " (" + resource.location() + ") must be replaced if \""
                        + first.path() + "\" changes, but that depends on "
                        + OpaqueValues.describeUnknown(first.after()) + ", which may stay the same.");
        Awaits awaited = Awaits.of(forcing.stream().map(Difference::after).toList());
        if (REFUSED.contains(resource.address().kind())) {
            return Optional.of(error.with(awaited.nextSteps()));
        }
        // A node's VM cannot be applied without the node.
        String advice = resource.address().is(Kinds.NODE)
                ? "To keep it, give it an interface or a subnet, or list the field in ignore_changes."
                : awaited.hint();
        return Optional.of(TopologyWarnings.VALUE_UNKNOWN_AT_PLAN
                .insteadOf(error, resource.address())
                .withSummary("Replacement may be needless")
                .withHint("This plan replaces it either way. " + advice));
    }

    /** Returns whether a difference may turn out to be none, once its unknown parts are known. */
    private static boolean mayVanish(Difference difference, Map<Address, Change> changes, PlanInputs inputs) {
        List<Address> sources = Address.originsOf(difference.after()).toList();
        return !sources.isEmpty()
                && !Outline.differ(difference.before(), difference.after())
                && sources.stream().allMatch(source -> mayKeepItsValues(source, changes, inputs));
    }

    private static boolean mayKeepItsValues(Address source, Map<Address, Change> changes, PlanInputs inputs) {
        if (source.is(Kinds.DATA)) {
            return awaitsNothingNew(source, changes, inputs);
        }
        return Kinds.isProviderResource(source.kind()) && changes.get(source) instanceof Change.Update;
    }

    /** A data source that is read late only because of updates may well give what it gave before. */
    private static boolean awaitsNothingNew(Address data, Map<Address, Change> changes, PlanInputs inputs) {
        return inputs.desired(data).stream()
                .flatMap(resource -> resource.dependencies().stream())
                .allMatch(dependency -> Kinds.isPassive(dependency.kind())
                        ? awaitsNothingNew(dependency, changes, inputs)
                        : !(changes.get(dependency) instanceof Change.Create
                                || changes.get(dependency) instanceof Change.Replace));
    }
}
