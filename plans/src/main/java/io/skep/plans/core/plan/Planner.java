package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.diff.Drift;
import io.skep.plans.core.diff.ObservedFingerprint;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.DependencyOrder;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Makes a plan from what is wanted, what is recorded and what was seen. Pure: it touches nothing, and the same inputs give the same plan.
 * Errors are collected; with one there is no plan.
 */
public final class Planner {
    private final ResourceTypes types;
    private final List<OrderRule> rules;
    private final ValueResolver resolving;
    private final SecretDigest digests;

    /** A planner over the state that {@code digests} are of. */
    public Planner(ResourceTypes types, List<OrderRule> rules, ValueResolver resolving, SecretDigest digests) {
        this.types = types;
        this.rules = List.copyOf(rules);
        this.resolving = resolving;
        this.digests = digests;
    }

    /** The plan: changes, then steps, then their order. */
    public PlanResult plan(Topology topology, State state, SortedMap<Address, Observed> seen, PlanOptions options) {
        return plan(topology, state, seen, options, new TreeMap<>());
    }

    /** The same where a look found something to say of what is wanted. */
    PlanResult plan(
            Topology topology,
            State state,
            SortedMap<Address, Observed> seen,
            PlanOptions options,
            SortedMap<Address, List<Diagnostic>> said) {
        Diagnostics problems = new Diagnostics();
        contradictions(topology, options).forEach(problems::add);
        MovedResources moves = MovedResources.of(topology, state, types);
        moves.problems().forEach(problems::add);
        SortedMap<Address, Resource> wanted =
                options.mode() == PlanOptions.Mode.USUAL || options.mode() == PlanOptions.Mode.IMPORT_ONLY
                        ? topology.resources()
                        : new TreeMap<>();
        PlanInputs asked = new PlanInputs(
                wanted,
                moves.state(),
                new HashMap<>(seen),
                types,
                new Differ(digests),
                resolving,
                options,
                topology.directions());
        DependencyOrder needs = DependencyOrder.order(asked.wantedNeeds());
        needs.circle().ifPresent(circle -> problems.add(circular(circle, wanted)));
        ChangePlanner changes = new ChangePlanner(asked);
        if (options.mode() != PlanOptions.Mode.REFRESH_ONLY) {
            changes.decide(needs.order());
        }
        PlanInputs situation = asked.wanting(changes.specs());
        SortedSet<Address> selected = TargetSelection.of(situation, changes.all(), problems);
        only(changes.problems(), selected).values().forEach(problems::add);
        only(said, selected).values().forEach(each -> each.forEach(problems::add));
        if (problems.hasErrors()) {
            return new PlanResult(Optional.empty(), problems, new TreeMap<>(), state.outputs());
        }
        SortedMap<Address, List<Diagnostic>> refusals = new TreeMap<>();
        Optional<Plan> plan = options.recordsOnly()
                ? Optional.of(recording(topology, moves, situation, selected, problems))
                : changing(topology, moves, situation, changes, selected, problems, refusals);
        return new PlanResult(plan.filter(_ -> !problems.hasErrors()), problems, refusals, state.outputs());
    }

    private Optional<Plan> changing(
            Topology topology,
            MovedResources moves,
            PlanInputs situation,
            ChangePlanner changes,
            SortedSet<Address> selected,
            Diagnostics problems,
            SortedMap<Address, List<Diagnostic>> refusals) {
        PlanOptions options = situation.options();
        SortedMap<Address, Change> chosen = chosen(changes.all(), selected, options);
        List<PlannedStep> steps = steps(situation, changes, chosen, problems);
        StateUpdates notes = new StateUpdates(situation, selected);
        List<JournalEntry> written = new ArrayList<>(moves.entries());
        written.addAll(notes.imports(changes.all()));
        List<JournalEntry> setAside = notes.setAside(changes.all());
        written.addAll(setAside);
        PlannedConditions conditions = new PlannedConditions(
                options.destroy() ? Directives.NONE : topology.directions(), changes::known, problems, refusals);
        PlanMetadata terms = new PlanMetadata(
                options.mode(),
                !options.looks(),
                written,
                imported(situation, selected),
                conditions.of(selected),
                conditions.checks());
        if (problems.hasErrors()) {
            return Optional.empty();
        }
        return Optional.of(new Plan(
                topology.name(),
                topology.digest(),
                situation.state().lineage(),
                situation.state().serial(),
                chosen(situation.wanted(), selected, options),
                Drift.of(situation, selected),
                List.copyOf(chosen.values()),
                steps,
                fingerprints(situation, selected),
                outputs(topology, options, changes),
                topology.sources(),
                topology.variables(),
                problems.list(),
                terms));
    }

    /** A plan that changes nothing but the record. */
    private Plan recording(
            Topology topology, MovedResources moves, PlanInputs situation, SortedSet<Address> selected, Diagnostics problems) {
        boolean refreshes = situation.options().mode() == PlanOptions.Mode.REFRESH_ONLY;
        List<Change> drift = refreshes ? Drift.of(situation, selected) : List.of();
        StateUpdates notes = new StateUpdates(situation, selected);
        List<JournalEntry> written = new ArrayList<>(moves.entries());
        written.addAll(refreshes ? notes.refreshed(drift) : notes.importsAsSeen());
        SortedMap<Address, String> imported = refreshes ? new TreeMap<>() : imported(situation, selected);
        PlanMetadata terms = new PlanMetadata(situation.options().mode(), false, written, imported, new TreeMap<>(), List.of());
        TreeSet<Address> noted = new TreeSet<>(terms.moves().keySet());
        noted.addAll(imported.keySet());
        List<Change> changes = noted.stream().<Change>map(Change.NoOp::new).toList();
        TreeSet<Address> recorded = new TreeSet<>(situation.state().resources().keySet());
        recorded.addAll(imported.keySet());
        recorded.retainAll(selected);
        return new Plan(
                topology.name(),
                topology.digest(),
                situation.state().lineage(),
                situation.state().serial(),
                new TreeMap<>(),
                drift,
                changes,
                List.of(),
                fingerprints(situation, recorded),
                situation.state().outputs(),
                topology.sources(),
                topology.variables(),
                problems.list(),
                terms);
    }

    private static SortedMap<Address, String> imported(PlanInputs situation, SortedSet<Address> selected) {
        TreeMap<Address, String> imported = new TreeMap<>();
        for (Address address : situation.directions().imports().keySet()) {
            if (selected.contains(address)) {
                situation.imported(address).ifPresent(id -> imported.put(address, id));
            }
        }
        return imported;
    }

    private List<Diagnostic> contradictions(Topology topology, PlanOptions options) {
        List<Diagnostic> problems = new ArrayList<>();
        if (!options.replaces().isEmpty() && options.mode() != PlanOptions.Mode.USUAL) {
            problems.add(Diagnostic.error(
                    "Replace and nothing made", "-replace makes something anew, which this kind of plan does not."));
        }
        if (!options.looks() && options.mode() == PlanOptions.Mode.REFRESH_ONLY) {
            problems.add(Diagnostic.error(
                    "Refresh only, and no refresh",
                    "-refresh-only is about what is seen, and -refresh=false looks at nothing."));
        }
        options.replaces().stream()
                .filter(text -> topology.resources().keySet().stream().anyMatch(each -> each.isBelow(text)))
                .forEach(module -> problems.add(Diagnostic.error(
                                "Replace a whole module", "-replace takes resources, and " + module + " is a module.")
                        .withHint("Name what is to be made anew; " + module + ".* is all of it.")));
        topology.directions().removals().stream()
                .filter(each -> topology.resources().keySet().stream().anyMatch(each.from()::covers))
                .forEach(each -> problems.add(Diagnostic.error(
                                "Removed and still asked for",
                                each.from() + " is removed (" + each.place() + "), but the topology still asks for it.")
                        .withHint("Take its block out, or the removed block.")));
        topology.directions().removals().stream()
                .filter(each -> !each.destroy() && !each.from().isModule())
                .filter(each -> types.find(each.from().kind()).isEmpty())
                .forEach(each -> problems.add(Diagnostic.error(
                                "Nothing to let go of",
                                each.from() + " (" + each.place()
                                        + ") is no resource; what it stands for would be destroyed all the same.")
                        .withHint("Write a removed block for each of its parts; skep state list shows them.")));
        topology.directions().imports().forEach((address, each) -> {
            if (!topology.resources().containsKey(address)) {
                problems.add(Diagnostic.error(
                                "Imported and not asked for",
                                "\"" + each.id() + "\" is to become " + address + " (" + each.place()
                                        + "), but the topology has no such resource.")
                        .withHint("Write its block, as it is to be."));
            }
        });
        return problems;
    }

    private List<PlannedStep> steps(
            PlanInputs situation, ChangePlanner changes, SortedMap<Address, Change> selected, Diagnostics problems) {
        DefaultPlanContext planned = new DefaultPlanContext(situation, changes.specs(), selected);
        StepGraphBuilder layout = new StepGraphBuilder(situation, selected, planned);
        DefaultStepGraph web = layout.lay();
        if (web.ordered().size() == web.steps().size()) {
            rules.forEach(rule -> rule.order(web, planned).forEach(problems::add));
        }
        List<StepGraph.Node> ordered = web.ordered();
        if (ordered.size() < web.steps().size()) {
            problems.add(stuck(web, ordered));
        }
        return layout.planned(ordered);
    }

    private static Diagnostic circular(List<Address> circle, SortedMap<Address, Resource> wanted) {
        String path = circle.stream().map(Address::toString).collect(Collectors.joining(" needs "));
        String places = circle.stream()
                .distinct()
                .map(each -> Optional.ofNullable(wanted.get(each))
                        .map(Resource::place)
                        .orElse(""))
                .filter(place -> !place.isEmpty())
                .collect(Collectors.joining(", "));
        return Diagnostic.error("Resources need each other in a circle", path + " (" + places + ").")
                .withHint("Take one of these references or depends_on out.");
    }

    private static Diagnostic stuck(DefaultStepGraph web, List<StepGraph.Node> ordered) {
        Set<String> done = ordered.stream().map(StepGraph.Node::id).collect(Collectors.toSet());
        String waiting = web.steps().stream()
                .filter(node -> !done.contains(node.id()))
                .limit(10)
                .map(StepGraph.Node::id)
                .collect(Collectors.joining(", "));
        return Diagnostic.error(
                        "Steps wait for each other in a circle", "None of these could ever begin: " + waiting + ".")
                .withHint("Make the change in two applies: first remove, then add.");
    }

    private SortedMap<Address, String> fingerprints(PlanInputs situation, SortedSet<Address> selected) {
        TreeMap<Address, String> prints = new TreeMap<>();
        selected.forEach(address -> prints.put(address, ObservedFingerprint.of(situation.seen(address), digests)));
        return prints;
    }

    private static SortedMap<String, Value> outputs(Topology topology, PlanOptions options, ChangePlanner changes) {
        TreeMap<String, Value> outputs = new TreeMap<>();
        if (!options.destroy()) {
            topology.outputs().forEach((name, value) -> outputs.put(name, changes.known(value)));
        }
        return outputs;
    }

    /** Where the options name nothing, everything is selected and need not be copied. */
    private static <V> SortedMap<Address, V> chosen(
            SortedMap<Address, V> all, SortedSet<Address> selected, PlanOptions options) {
        return options.narrowed() ? only(all, selected) : all;
    }

    private static <V> SortedMap<Address, V> only(SortedMap<Address, V> all, SortedSet<Address> selected) {
        TreeMap<Address, V> some = new TreeMap<>(all);
        some.keySet().retainAll(selected);
        return some;
    }
}
