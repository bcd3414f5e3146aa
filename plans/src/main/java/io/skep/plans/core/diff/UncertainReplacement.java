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
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses to replace one of skep's own resources for a value that may well stay the same. A provider that updates an object often
 * declares attributes unknown that it leaves as they are. Those of a new object are taken to differ, as in Terraform.
 */
public final class UncertainReplacement {

    private UncertainReplacement() {}

    /** Returns an error if all the differences that force a replacement are such values. */
    public static Optional<Diagnostic> check(
            Resource resource, List<Difference> differences, Map<Address, Change> changes, PlanInputs inputs) {
        List<Difference> forcing =
                differences.stream().filter(Difference::forcesReplacement).toList();
        if (forcing.isEmpty() || !forcing.stream().allMatch(difference -> mayVanish(difference, changes, inputs))) {
            return Optional.empty();
        }
        Difference first = forcing.getFirst();
        return Optional.of(Diagnostic.error(
                        "Value not known until apply",
                        resource.address().block() + " (" + resource.location() + ") must be replaced if \""
                                + first.path() + "\" changes, but that depends on "
                                + OpaqueValues.describeUnknown(first.after()) + ", which may stay the same.")
                .with(Awaits.of(forcing.stream().map(Difference::after).toList())
                        .nextSteps()));
    }

    private static boolean mayVanish(Difference difference, Map<Address, Change> changes, PlanInputs inputs) {
        List<Address> sources = OpaqueValues.origins(List.of(difference.after())).stream()
                .map(Value.Origin::resource)
                .map(Address::parse)
                .toList();
        return !sources.isEmpty()
                && !Outline.differ(difference.before(), difference.after())
                && sources.stream()
                        .allMatch(source -> source.is(Kinds.DATA)
                                ? awaitsNothingNew(source, changes, inputs)
                                : Kinds.isProviderResource(source.kind())
                                        && changes.get(source) instanceof Change.Update);
    }

    /** A data source that is read late only because of updates may well give what it gave before. */
    private static boolean awaitsNothingNew(Address data, Map<Address, Change> changes, PlanInputs inputs) {
        return inputs.desired(data).stream()
                .flatMap(resource -> resource.dependencies().stream())
                .filter(dependency -> !Kinds.isPassive(dependency.kind()))
                .map(changes::get)
                .noneMatch(change -> change instanceof Change.Create || change instanceof Change.Replace);
    }
}
