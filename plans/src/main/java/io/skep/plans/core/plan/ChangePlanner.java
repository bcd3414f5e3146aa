package io.skep.plans.core.plan;

import io.skep.plans.core.deferral.RevivedHosts;
import io.skep.plans.core.deferral.SilentHosts;
import io.skep.plans.core.diff.ForeignObjects;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.diff.LifecycleGuard;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.diff.Removals;
import io.skep.plans.core.diff.UncertainReplacement;
import io.skep.plans.core.diff.UnreachableResources;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.InducedBy;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceType.Coupling;
import io.skep.plans.core.model.secret.DeployedValues;
import io.skep.plans.core.plan.selection.AddressMatcher;
import io.skep.plans.core.plan.selection.UnresolvedBlocks;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.survey.SurveyResults;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides the change for every resource, in dependency order. Beyond comparing desired and observed state, five rules
 * apply:
 *
 * <ul>
 * <li>A change to a dependency may require an update although nothing differs yet. The resource type decides.
 * <li>If a dependency is replaced, the dependents that cannot exist without it are replaced too.
 * <li>A change that an earlier run did not finish is repeated even if no difference is observed, because a step may
 *   have effects that cannot be observed.
 * <li>A resource that cannot be read because its host is silent, or its machine or engine is down until this plan starts it, is compared with its recorded values.
 * <li>Any other unreachable resource is an error, unless this plan changes one of its dependencies, which may be the cause. In
 *   that case, a pending resource is created or updated again, and a settled one is left for the next plan. It is still
 *   an error if the resource must survive the replacement of a dependency, because that requires access to it.
 * </ul>
 */
final class ChangePlanner {
    private final PlanInputs inputs;
    private final SortedMap<Address, Change> changes = new TreeMap<>();
    private final Map<Address, Entries> specs = new HashMap<>();
    private final SortedMap<Address, Diagnostic> diagnostics = new TreeMap<>();
    private final Map<Address, Diagnostic> rejectedImports = new HashMap<>();
    /** The resources that this plan recreates after the old object is gone. Their dependents may be replaced too. */
    private final Set<Address> recreated = new HashSet<>();
    /** The unreachable resources that are planned anyway, without an error. */
    private final Set<Address> unrefreshed = new HashSet<>();

    /** The services of unfinished rollbacks. Their spec may be back while their tasks are not. */
    private final Set<Address> notRestored = new HashSet<>();

    private final UnreachableResources unreachableResources;
    private final SortedSet<Address> forcedReplacements;
    private final DeferredValues deferredValues;
    private final Map<Address, Entries> plannedOutputs = new HashMap<>();

    private final Decisions decisions;

    private final SilentHosts silentHosts;
    private final Set<Address> deferred;
    private final SurveyResults surveys;

    /** Creates a planner that leaves the {@code deferred} and the held resources as they are. */
    ChangePlanner(PlanInputs inputs, Decisions decisions, Set<Address> deferred, SurveyResults surveys) {
        this.surveys = surveys;
        this.silentHosts = new SilentHosts(inputs);
        this.deferred = new HashSet<>(deferred);
        this.deferred.addAll(inputs.held());
        this.decisions = decisions;
        this.inputs = inputs;
        inputs.state().releases().values().forEach(record -> notRestored.addAll(record.notRestored()));
        this.unreachableResources = new UnreachableResources(inputs.observations());
        this.forcedReplacements =
                AddressMatcher.match(inputs.options().replaces(), "replace", inputs.addresses(), new Diagnostics());
        this.deferredValues = new DeferredValues(inputs.resolver(), this::stableOutputs);
    }

    /** Plans the changes of all resources. {@code order} lists the desired ones in dependency order. */
    void plan(List<Address> order, UnresolvedBlocks unresolved) {
        deferred.forEach(address -> changes.put(address, new Change.NoOp(address)));
        for (Address address : order) {
            inputs.desired(address)
                    .filter(resource -> !deferred.contains(address) && !decisions.postpones(resource))
                    .ifPresent(resource -> {
                        try {
                            plan(resource);
                        } catch (UserError e) {
                            diagnostics.put(
                                    address,
                                    Diagnostic.error(
                                                    "Invalid value",
                                                    address + " (" + resource.location() + "): " + e.getMessage())
                                            .with(NextStep.of(e)));
                            decisions.abandon(address);
                        }
                    });
        }
        // Plan the removal of each stored resource that the topology no longer declares.
        inputs.state().resources().forEach((address, stored) -> {
            if (inputs.desired(address).isEmpty() && !deferred.contains(address) && !unresolved.mayDeclare(address)) {
                Change proposed = Kinds.isPassive(address.kind())
                        ? new Change.NoOp(address)
                        : new Removals(inputs).plan(address, stored);
                Change change = inputs.types().of(address) instanceof Deciding && !Kinds.isPassive(address.kind())
                        ? decisions
                                .get(proposed, () -> question(address, Optional.of(proposed)))
                                .change()
                        : proposed;
                changes.put(address, change);
            }
        });
    }

    private void plan(Resource resource) {
        Address address = resource.address();
        if (inputs.types().of(address) instanceof Deciding
                && (inputs.importId(address).isEmpty() || inputs.observed(address) instanceof Observed.Present)) {
            planDecided(resource);
            return;
        }
        Entries resolved = deferredValues.resolveKnown(resource.spec());
        Entries spec = applyIgnoreChanges(address, resolved);
        specs.put(address, spec);
        Change change = inputs.importId(address).isPresent()
                ? planImport(address, spec, resource)
                : planDesired(address, spec, resource);
        if (change instanceof Change.Replace replace) {
            Change.Replace renewed = IgnoreChanges.withPresentSecrets(inputs, replace, resolved);
            specs.put(
                    address,
                    renewed.after().with(ResourceState.OUTSIDE_VALUES, spec.get(ResourceState.OUTSIDE_VALUES)));
            change = renewed;
        }
        changes.put(address, new DeployedValues(resource.spec(), inputs.storedSpec(address)).hideBefore(change));
        if (!(change instanceof Change.NoOp)) {
            plannedOutputs.put(address, inputs.plannedOutputs(change));
        }
        checkLifecycle(address, change);
    }

    /** Plans a resource whose change a Terraform provider decides. See {@link Decisions}. */
    private void planDecided(Resource resource) {
        Address address = resource.address();
        Entries spec = decisions.spec(address, () -> deferredValues.resolveKnown(resource.spec()));
        specs.put(address, spec);
        Change assumed = address.is(Kinds.PROVIDER)
                ? new Change.NoOp(address)
                : new Change.Create(address, spec, /* resumed= */ false);
        Decision decision = decisions.get(assumed, () -> question(address, Optional.empty()));
        changes.put(address, decision.change());
        plannedOutputs.put(address, decision.outputs());
        if (decision.change() instanceof Change.Replace replace && !replace.createBeforeDestroy()) {
            markRecreated(address);
        }
        checkLifecycle(address, decision.change());
    }

    private Question question(Address address, Optional<Change> removal) {
        Lifecycle lifecycle = inputs.directives().lifecycle(address);
        return new Question(
                address,
                inputs.desired(address),
                specs.getOrDefault(address, Entries.NONE),
                Collections.unmodifiableMap(specs),
                inputs.stored(address),
                inputs.state().deposed(address),
                address.is(Kinds.DATA) && Decisions.isReadOutdated(address, inputs, changes, specs)
                        ? new Observed.Absent()
                        : inputs.observed(address),
                lifecycle,
                requestedReplacement(address, lifecycle),
                address.is(Kinds.DATA) && Decisions.mustReadLater(address, inputs, changes),
                removal);
    }

    Decisions decisions() {
        return decisions;
    }

    /** Returns the desired spec with {@code ignore_changes} applied. */
    private Entries applyIgnoreChanges(Address address, Entries spec) {
        boolean exists =
                inputs.stored(address).isPresent() || inputs.importId(address).isPresent();
        return exists && observed(address, spec) instanceof Observed.Present(Entries values, var _)
                ? IgnoreChanges.apply(inputs, address, spec, values)
                : spec;
    }

    /**
     * Returns what was observed of a resource, or its recorded values if its host is silent or stopped. What is on a host that this
     * plan replaces has no values to keep.
     */
    private Observed observed(Address address, Entries spec) {
        return silentHosts
                .recorded(address, spec)
                .filter(_ -> inputs.desired(address).stream()
                        .flatMap(resource -> recreatedDependencies(resource, Coupling.REPLACED).stream())
                        .noneMatch(dependency -> dependency.is(Kinds.HOST)))
                .or(() -> new RevivedHosts(inputs, changes).recorded(address))
                .map(Observed.class::cast)
                .orElseGet(() -> inputs.observed(address, spec));
    }

    private void checkLifecycle(Address address, Change change) {
        new LifecycleGuard(inputs.types(), inputs.directives().lifecycle(address))
                .check(change)
                .ifPresent(diagnostic -> diagnostics.put(address, diagnostic));
    }

    /** Returns one change for each resource. */
    SortedMap<Address, Change> changes() {
        return changes;
    }

    /** Returns the desired specs, with every value that is already known resolved. */
    Map<Address, Entries> specs() {
        return specs;
    }

    /** Returns the errors and warnings by resource. */
    SortedMap<Address, Diagnostic> diagnostics() {
        return diagnostics;
    }

    private Change planDesired(Address address, Entries desiredSpec, Resource resource) {
        Entries spec = desiredSpec.with(ResourceState.OUTSIDE_VALUES, Value.NOTHING);
        boolean dependencyRecreated = isAffectedByRecreation(resource);
        RevivedHosts revived = new RevivedHosts(inputs, changes);
        if (revived.recorded(address).isPresent()) {
            unrefreshed.add(address);
            diagnostics.put(address, UnreachableResources.notRefreshed(address, revived.whyUnread(address)));
        }
        return switch (observed(address, spec)) {
            case Observed.Present(Entries values, var _) -> planExisting(address, spec, values, resource);
            case Observed.Absent _ -> {
                if (dependencyRecreated) {
                    markRecreated(address);
                }
                yield new Change.Create(address, spec, /* resumed= */ false);
            }
            case Observed.Unreachable unreachable -> planUnreachable(address, spec, unreachable, resource);
            case Observed.Foreign foreign -> {
                diagnostics.put(address, new ForeignObjects(inputs).error(resource, spec, foreign));
                yield new Change.NoOp(address);
            }
        };
    }

    private Change planImport(Address address, Entries spec, Resource resource) {
        String id = inputs.importId(address).orElse("");
        return switch (inputs.observed(address, spec)) {
            case Observed.Present(Entries values, var _) -> planExisting(address, spec, values, resource);
            case Observed.Absent _ -> rejectImport(resource, id, "there is no such " + address.kind());
            case Observed.Foreign(String reason, var _) -> rejectImport(resource, id, reason);
            case Observed.Unreachable(String reason, var _) -> rejectImport(resource, id, reason);
        };
    }

    /**
     * Reports that an import failed. If the import of a dependency failed too, reports that dependency's error instead:
     * skep reads this resource through the dependency, so the resource may only seem to be missing.
     */
    private Change rejectImport(Resource resource, String id, String reason) {
        Address address = resource.address();
        Diagnostic error = resource.dependencies().stream()
                .filter(rejectedImports::containsKey)
                .findFirst()
                .map(rejectedImports::get)
                .orElseGet(() -> Diagnostic.error(
                        "Cannot import resource", "Cannot import \"" + id + "\" as " + address + ": " + reason + "."));
        rejectedImports.put(address, error);
        diagnostics.put(address, error);
        return new Change.NoOp(address);
    }

    private Change planExisting(Address address, Entries spec, Entries values, Resource resource) {
        Lifecycle lifecycle = inputs.directives().lifecycle(address);
        ResourceType type = inputs.types().of(address);
        List<Difference> differences = new ArrayList<>(Diffing.of(type)
                .reviseDifferences(
                        inputs.differ().differences(type.schema(), spec, inputs.storedSpec(address), values), values));
        differences.removeIf(candidate -> IgnoreChanges.isIgnored(lifecycle, candidate));
        boolean forcesReplacement = differences.stream().anyMatch(Difference::forcesReplacement);
        recreatedDependencies(resource, Coupling.REPLACED)
                .forEach(dependency -> differences.add(replacedDependency(dependency)));
        addInducedDifferences(differences, spec, resource);
        differences.addAll(surveys.differences(address));
        if (!differences.isEmpty()) {
            differences.addAll(IgnoreChanges.overwritten(inputs, address, spec, values, deferredValues::unmask));
        }
        Optional<Diagnostic> uncertain = UncertainReplacement.check(resource, differences, changes, inputs)
                .filter(_ -> !Diffing.of(type).isVersioned()
                        && requestedReplacement(address, lifecycle).isEmpty());
        uncertain.ifPresent(diagnostic -> diagnostics.put(address, diagnostic));
        if (uncertain.filter(Diagnostic::isError).isPresent()) {
            return new Change.NoOp(address);
        }
        // forcesReplacement was computed before the differences that dependencies cause were added. If only an added
        // difference forces the replacement, the cause is NEEDS.
        Optional<Change.Cause> cause = forcesReplacement
                ? Optional.of(Change.Cause.DIFFERENCES)
                : differences.stream().anyMatch(Difference::forcesReplacement)
                        ? Optional.of(Change.Cause.NEEDS)
                        : requestedReplacement(address, lifecycle);
        if (cause.isPresent()) {
            boolean createBeforeDestroy = lifecycle.createBeforeDestroy()
                    || (Naming.of(type).createsBeforeDestroy(spec)
                            && cause.get() != Change.Cause.NEEDS
                            && Naming.of(type)
                                    .coexistenceConflict(address, values, spec)
                                    .isEmpty());
            if (!createBeforeDestroy) {
                markRecreated(address);
            }
            return new Change.Replace(address, values, spec, differences, createBeforeDestroy, cause.get());
        }
        if (Diffing.of(inputs.types().of(address)).isPartiallyCreated(values)) {
            return new Change.Create(address, spec, /* resumed= */ true);
        }
        // The status to assume for an object that exists but is not in the state.
        ResourceStatus defaultStatus = inputs.importId(address).isPresent()
                ? ResourceStatus.SETTLED
                : Diffing.of(type).updatesExisting() ? ResourceStatus.CHANGING : ResourceStatus.CREATING;
        return switch (inputs.stored(address).map(ResourceState::status).orElse(defaultStatus)) {
            case CREATING, REMOVING -> new Change.Create(address, spec, /* resumed= */ true);
            case CHANGING -> new Change.Update(address, values, spec, differences);
            case SETTLED ->
                differences.isEmpty() && !notRestored.contains(address)
                        ? new Change.NoOp(address)
                        : new Change.Update(address, values, spec, differences);
        };
    }

    private void addInducedDifferences(List<Difference> differences, Entries spec, Resource resource) {
        for (Address dependency : resource.dependencies()) {
            Change change = changes.getOrDefault(dependency, new Change.NoOp(dependency));
            for (Difference candidate :
                    Diffing.of(inputs.types().of(resource.address())).inducedDifferences(spec, change)) {
                if (differences.stream().noneMatch(existing -> existing.path().equals(candidate.path()))) {
                    differences.add(candidate);
                }
            }
        }
    }

    private Optional<Change.Cause> requestedReplacement(Address address, Lifecycle lifecycle) {
        if (forcedReplacements.contains(address)) {
            return Optional.of(Change.Cause.REQUESTED);
        }
        boolean triggered =
                lifecycle.triggers().stream().anyMatch(trigger -> isTriggered(trigger, changes.get(trigger.address())));
        return triggered ? Optional.of(Change.Cause.TRIGGERED) : Optional.empty();
    }

    private static boolean isTriggered(Lifecycle.Trigger trigger, @Nullable Change change) {
        List<Difference> differences = change == null ? List.of() : change.differences();
        boolean wholeResourceChanged =
                trigger.path().isEmpty() && (change instanceof Change.Update || change instanceof Change.Replace);
        return wholeResourceChanged
                || differences.stream()
                        .anyMatch(candidate -> IgnoreChanges.isWithin(candidate.path(), trigger.path())
                                || IgnoreChanges.isWithin(trigger.path(), candidate.path()));
    }

    private static Difference replacedDependency(Address dependency) {
        return new InducedBy(dependency.toString(), InducedBy.Event.REPLACED)
                .at("needs")
                .replacing();
    }

    private Change planUnreachable(Address address, Entries spec, Observed.Unreachable unreachable, Resource resource) {
        String reason = unreachable.reason();
        boolean dependencyChanges = resource.dependencies().stream()
                .anyMatch(dependency -> unrefreshed.contains(dependency)
                        || !(changes.getOrDefault(dependency, new Change.NoOp(dependency)) instanceof Change.NoOp));
        boolean dependencyReported =
                resource.dependencies().stream().anyMatch(dependency -> diagnostics.containsKey(dependency));
        ResourceStatus status =
                inputs.stored(address).map(ResourceState::status).orElse(ResourceStatus.CREATING);
        // An unreachable resource that was never fully created is not an error, because its host may still be booting.
        // Its steps wait for the host and fail if it never responds.
        if (!dependencyChanges && status != ResourceStatus.CREATING) {
            diagnostics.put(address, unreachableResources.error(resource, unreachable, dependencyReported));
            return new Change.NoOp(address);
        }
        boolean dependencyRecreated = isAffectedByRecreation(resource);
        if (status != ResourceStatus.CREATING
                && !recreatedDependencies(resource, Coupling.SURVIVES).isEmpty()
                && !losesEveryCarrier(resource)) {
            diagnostics.put(address, unreachableResources.error(resource, unreachable, /* isConsequence= */ false));
            return new Change.NoOp(address);
        }
        unrefreshed.add(address);
        if (status == ResourceStatus.CHANGING && !dependencyRecreated) {
            return new Change.Update(address, inputs.maskedStoredSpec(address), spec, List.of());
        } else if (status == ResourceStatus.SETTLED && !dependencyRecreated) {
            diagnostics.put(address, UnreachableResources.notRefreshed(address, reason));
            return new Change.NoOp(address);
        }
        if (dependencyRecreated) {
            markRecreated(address);
        }
        boolean inState = inputs.stored(address).isPresent();
        return new Change.Create(address, spec, /* resumed= */ inState && !dependencyRecreated);
    }

    private List<Address> recreatedDependencies(Resource resource, Coupling coupling) {
        ResourceType type = inputs.types().of(resource.address());
        return resource.dependencies().stream()
                .filter(dependency -> recreated.contains(dependency) && type.coupling(resource, dependency) == coupling)
                .toList();
    }

    /** Returns whether the plan replaces all that the resource could survive on, and the user has given up their hosts. */
    private boolean losesEveryCarrier(Resource resource) {
        ResourceType type = inputs.types().of(resource.address());
        return resource.dependencies().stream()
                .filter(dependency -> type.coupling(resource, dependency) == Coupling.SURVIVES)
                .allMatch(each -> recreated.contains(each)
                        && inputs.reachability(each.host()).isLost());
    }

    private boolean isAffectedByRecreation(Resource resource) {
        return !recreatedDependencies(resource, Coupling.REPLACED).isEmpty()
                || !recreatedDependencies(resource, Coupling.SURVIVES).isEmpty();
    }

    private void markRecreated(Address address) {
        if (Sequencing.of(inputs.types().of(address)).replacesDependents()) {
            recreated.add(address);
        }
    }

    /** Returns the outputs of a resource that this plan leaves valid or already determines. */
    Entries stableOutputs(Address address) {
        Change change = changes.get(address);
        Entries kept = change instanceof Change.NoOp || change instanceof Change.Update
                ? inputs.outputs(address)
                : Entries.NONE;
        return kept.overlaidWith(plannedOutputs.getOrDefault(address, Entries.NONE));
    }

    /** Resolves every part of a value that is known at plan time. */
    Value resolveKnown(Value value) {
        return deferredValues.resolveKnown(value);
    }
}
