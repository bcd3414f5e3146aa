package io.skep.plans.core.plan.selection;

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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a plan safe if some blocks could not be evaluated, such as one whose {@code count} is known only after apply.
 *
 * <p>The resources of such a block are missing from the topology, but must not be destroyed for that reason. skep
 * therefore refuses the plan, unless {@code -target} selects only resources that cannot depend on the missing blocks.
 */
public record UnresolvedBlocks(EvaluationStatus evaluation, PlanInputs inputs) {

    /** A missing block of these kinds affects the creation of another resource only through a reference. */
    private static final List<String> WORKLOADS = List.of("service", "stack", "network", "secret", "config", "image");

    /** Returns whether a resource that the topology lacks may belong to a block that is left out. */
    public boolean mayDeclare(Address address) {
        // skep's own blocks declare resources under other addresses too.
        return inputs.options().usesTopology()
                && evaluation.unresolved().stream()
                        .anyMatch(block -> block.includes(address.withoutDeposedSuffix())
                                || (!Kinds.isFromProvider(address.kind()) && declaresOwnKinds(block)));
    }

    /**
     * Returns whether a block can declare skep's own resources, as opposed to a provider's resources or mere values.
     */
    private static boolean declaresOwnKinds(Address block) {
        return !Kinds.isFromProvider(block.kind())
                && !List.of("local", "output", "check", Kinds.VARIABLE).contains(block.kind());
    }

    /** Returns the evaluation's diagnostics that apply to a plan of the selected changes. */
    public List<Diagnostic> check(SortedSet<Address> selected, Map<Address, Change> changes) {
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
        // The usual advice is to target the awaited resources first. That is no help if this plan does just that.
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
    public boolean onlyAwaitsValues() {
        return evaluation.diagnostics().stream()
                .filter(Diagnostic::isError)
                .allMatch(error -> Awaits.in(error).findAny().isPresent());
    }

    /** Returns whether {@code -target} selects nothing that a missing block declares or could affect. */
    private boolean staysClear(SortedSet<Address> selected, Map<Address, Change> changes) {
        if (inputs.options().targets().isEmpty() || !onlyAwaitsValues()) {
            return false;
        }
        boolean selectsDependent =
                selected.stream().anyMatch(address -> mayDependOnMissing(address, changes.get(address)));
        boolean selectsMissingResource = selected.stream().anyMatch(this::isStoredForMissingBlock);
        boolean missesImport = evaluation.unresolved().stream().anyMatch(block -> block.is("import"));
        return !selectsDependent && !selectsMissingResource && !missesImport && !targetsMissingBlock();
    }

    private boolean isStoredForMissingBlock(Address address) {
        return inputs.state().resources().containsKey(address)
                && inputs.desired(address).isEmpty()
                && mayDeclare(address);
    }

    private boolean targetsMissingBlock() {
        List<Address> missing = evaluation.unresolved().stream()
                .filter(block -> Kinds.isFromProvider(block.kind()) || declaresOwnKinds(block))
                .toList();
        return !AddressMatcher.match(inputs.options().targets(), "target", missing, new Diagnostics())
                .isEmpty();
    }

    /**
     * Returns whether a missing block could affect a change. skep's own blocks affect each other without any reference:
     * a hook runs around a drain, {@code tls} configures every engine, and the ordering rules look at all services and
     * volumes.
     */
    private boolean mayDependOnMissing(Address address, @Nullable Change change) {
        if (Kinds.isFromProvider(address.kind()) || change instanceof Change.NoOp) {
            return false;
        }
        return evaluation.unresolved().stream()
                .filter(UnresolvedBlocks::declaresOwnKinds)
                .anyMatch(block -> !(change instanceof Change.Create) || mayAffectCreation(block, address));
    }

    private static boolean mayAffectCreation(Address missingBlock, Address created) {
        if (missingBlock.isModule() || missingBlock.is("hook")) {
            return true;
        }
        return !created.is(Kinds.HOST) && !WORKLOADS.contains(missingBlock.kind());
    }

    /** Returns the stored outputs that the evaluation has left out, which a partial plan keeps. */
    public Map<String, Value> keptOutputs() {
        TreeMap<String, Value> kept = new TreeMap<>(inputs.state().outputs());
        kept.keySet().removeIf(name -> !evaluation.unresolved().contains(Address.of("output", name)));
        return kept;
    }
}
