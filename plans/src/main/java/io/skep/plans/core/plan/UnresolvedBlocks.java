package io.skep.plans.core.plan;

import io.skep.plans.core.config.EvaluationStatus;
import io.skep.plans.core.config.EvaluationStatus.Awaits;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a plan safe from a topology that could not be evaluated in full. What the state has of the missing blocks is never removed,
 * and only a plan whose {@code -target} stays clear of them is made.
 */
record UnresolvedBlocks(EvaluationStatus evaluation, PlanInputs inputs) {

    /** The blocks on which the creation of another resource depends only if it refers to them. */
    private static final List<String> WORKLOADS = List.of("service", "stack", "network", "secret", "config", "image");

    /** Returns whether a resource that the topology lacks may belong to a block that is left out. */
    boolean mayDeclare(Address address) {
        // skep's own blocks declare resources under other addresses too.
        return inputs.options().usesTopology()
                && evaluation.unresolved().stream()
                        .anyMatch(block -> block.includes(address.withoutDeposedSuffix())
                                || (!Kinds.isFromProvider(address.kind()) && declaresOwnKinds(block)));
    }

    private static boolean declaresOwnKinds(Address block) {
        return !Kinds.isFromProvider(block.kind())
                && !List.of("local", "output", "check", Kinds.VARIABLE).contains(block.kind());
    }

    /** Returns the evaluation's diagnostics that apply to a plan of the selected changes. */
    List<Diagnostic> check(SortedSet<Address> selected, Map<Address, Change> changes) {
        if (!inputs.options().usesTopology() || evaluation.isComplete() || staysClear(selected, changes)) {
            return evaluation.diagnostics().stream()
                    .filter(diagnostic -> !diagnostic.isError())
                    .toList();
        } else if (evaluation.diagnostics().stream().noneMatch(Diagnostic::isError)) {
            return List.of(Diagnostic.error(
                    "Topology not evaluated",
                    "These need the values of a plan: " + Wording.list(List.copyOf(evaluation.unresolved()), 5) + "."));
        }
        Awaits awaited = new Awaits(
                evaluation.diagnostics().stream().flatMap(Awaits::in).distinct().toList());
        Optional<Address> blocked = selected.stream()
                .filter(address ->
                        !inputs.options().targets().isEmpty() && mayDependOnMissing(address, changes.get(address)))
                .findFirst();
        // Only if the values themselves need the blocked change does no order of applies help.
        List<NextStep> advice = blocked.isPresent() && onlyAwaitsValues() && isTargeted(awaited)
                ? List.of(NextStep.manual("The change of " + blocked.get()
                        + " cannot be planned while blocks are left out. Give each expression above a value that is known,"
                        + " apply, and then undo that edit."))
                : awaited.nextSteps();
        return evaluation.diagnostics().stream()
                .map(diagnostic -> Awaits.in(diagnostic).findAny().isEmpty() ? diagnostic : diagnostic.with(advice))
                .toList();
    }

    /** Returns whether the plan targets nothing but awaited resources. */
    private boolean isTargeted(Awaits awaited) {
        return awaited.resources().containsAll(inputs.options().targets());
    }

    /** Returns whether the evaluation failed only for want of values. If the plan has errors, they are the likely cause. */
    boolean onlyAwaitsValues() {
        return evaluation.diagnostics().stream()
                .filter(Diagnostic::isError)
                .allMatch(error -> Awaits.in(error).findAny().isPresent());
    }

    private boolean staysClear(SortedSet<Address> selected, Map<Address, Change> changes) {
        List<String> targets = inputs.options().targets();
        SortedSet<Address> unresolved = evaluation.unresolved();
        List<Address> stored = inputs.state().resources().keySet().stream()
                .filter(address -> inputs.desired(address).isEmpty() && mayDeclare(address))
                .toList();
        return !targets.isEmpty()
                && onlyAwaitsValues()
                && selected.stream().noneMatch(address -> mayDependOnMissing(address, changes.get(address)))
                && Collections.disjoint(selected, stored)
                && unresolved.stream().noneMatch(block -> block.is("import"))
                && AddressMatcher.match(
                                targets,
                                "target",
                                unresolved.stream()
                                        .filter(block -> Kinds.isFromProvider(block.kind()) || declaresOwnKinds(block))
                                        .toList(),
                                new Diagnostics())
                        .isEmpty();
    }

    /**
     * skep's own blocks shape each other without any reference: a hook runs around a drain, {@code tls} configures every engine, and the
     * ordering rules look at all services and volumes.
     */
    private boolean mayDependOnMissing(Address address, @Nullable Change change) {
        return !Kinds.isFromProvider(address.kind())
                && !(change instanceof Change.NoOp)
                && evaluation.unresolved().stream()
                        .filter(UnresolvedBlocks::declaresOwnKinds)
                        .anyMatch(block -> !(change instanceof Change.Create)
                                || block.isModule()
                                || block.is("hook")
                                || !(address.is(Kinds.HOST) || WORKLOADS.contains(block.kind())));
    }

    /** Returns the stored outputs that the evaluation has left out, which a partial plan keeps. */
    Map<String, Value> keptOutputs() {
        TreeMap<String, Value> kept = new TreeMap<>(inputs.state().outputs());
        kept.keySet().removeIf(name -> !evaluation.unresolved().contains(Address.of("output", name)));
        return kept;
    }
}
