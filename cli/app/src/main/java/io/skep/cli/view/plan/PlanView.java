package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.brief.Creation;
import io.skep.cli.view.brief.Creations;
import io.skep.cli.view.brief.ShownChanges;
import io.skep.cli.view.brief.Teardown;
import io.skep.cli.view.diff.DiffRow;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.diff.DiffRows;
import io.skep.cli.view.message.DiagnosticsView;
import io.skep.cli.view.plan.summary.HookRunsView;
import io.skep.cli.view.plan.summary.OmissionsView;
import io.skep.cli.view.plan.summary.PlanConclusion;
import io.skep.cli.view.plan.summary.PlanDetail;
import io.skep.cli.view.plan.summary.PlanSummary;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.ExposedSecrets;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renders a plan as text: first the drift, then the planned actions and their reasons in dependency order, and last the
 * resources to destroy. In the short view, the actions start with what is created. {@link PlanConclusion} renders the
 * text that follows.
 *
 * <p>Has no side effects, and the same plan always produces the same text.
 */
public final class PlanView {

    private static final String DRIFT = "Objects have changed outside of skep";
    private static final String OUTPUTS = "Changes to outputs";

    private final Plan plan;
    private final ResourceTypes types;
    private final AnsiStyle style;
    private final PlanDetail detail;
    private final TextWidth width;
    private final StringBuilder out = new StringBuilder();
    private final ChangeView changeView;
    private final ChangeLineRenderer lineRenderer;
    private final List<Change> visible;

    private final ShownChanges shown;

    private PlanView(Plan plan, ResourceTypes types, AnsiStyle style, PlanDetail detail, TextWidth width) {
        this.width = width;
        this.plan = plan;
        this.types = types;
        this.style = style;
        this.detail = detail;
        this.changeView = new ChangeView(types, style, plan.metadata(), detail != PlanDetail.FULL, width);
        this.lineRenderer = new ChangeLineRenderer(style, plan.metadata());
        this.shown = new ShownChanges(plan, types);
        List<Change> listed = detail == PlanDetail.SHORT ? shown.listed() : plan.changes();
        this.visible = listed.stream().filter(shown::isNews).toList();
    }

    /**
     * Renders a whole plan, ending with a newline.
     *
     * @param priorOutputs the outputs after the last apply, used to show which outputs will change
     */
    public static String render(
            Plan plan,
            ResourceTypes types,
            SortedMap<String, Value> priorOutputs,
            AnsiStyle style,
            PlanDetail detail,
            TextWidth width) {
        return changes(plan, types, priorOutputs, style, detail, width)
                + PlanConclusion.render(
                        plan, types, detail, new DiagnosticsView(style, width, /* compact= */ false), width);
    }

    /** Renders a plan without its conclusion. The result is either an empty string or ends with an empty line. */
    public static String changes(
            Plan plan,
            ResourceTypes types,
            SortedMap<String, Value> priorOutputs,
            AnsiStyle style,
            PlanDetail detail,
            TextWidth width) {
        return new PlanView(plan, types, style, detail, width).write(priorOutputs);
    }

    /**
     * Renders the drift, the changes and the outputs of a plan as separate sections, for the HTML and Markdown views.
     */
    public static List<PlanSection> sections(
            Plan plan, ResourceTypes types, SortedMap<String, Value> priorOutputs, AnsiStyle style, PlanDetail detail) {
        PlanView view = new PlanView(plan, types, style, detail, TextWidth.PIPE);
        List<PlanSection> sections = new ArrayList<>();
        sections.add(new PlanSection(DRIFT, view.changeView.drift(relevantDrift(plan))));
        BiConsumer<String, List<Change>> add =
                (heading, changes) -> sections.add(new PlanSection(heading, view.changeView.planned(changes)));
        types.byHeading(view.nonDestroying()).forEach((group, changes) -> add.accept(group.title(), changes));
        view.forEachRemovalHeading(add);
        List<DiffRow> outputs = view.outputRows(priorOutputs);
        if (!outputs.isEmpty()) {
            ChangeBlock block = new ChangeBlock("~", outputs.size(), "outputs", view.renderOutputs(outputs));
            sections.add(new PlanSection(OUTPUTS, List.of(block)));
        }
        return sections.stream().filter(section -> section.count() > 0).toList();
    }

    /** Returns whether the plan has no actions and changes no outputs. */
    public static boolean hasNoChanges(Plan plan, SortedMap<String, Value> priorOutputs) {
        return plan.isEmpty() && new OutputComparison(plan.lineage()).allEqual(priorOutputs, plan.outputs());
    }

    /** Returns the outputs that are new, or have another value than before. */
    public static SortedMap<String, Value> changedOutputs(
            String lineage, SortedMap<String, Value> before, SortedMap<String, Value> after) {
        OutputComparison comparison = new OutputComparison(lineage);
        SortedMap<String, Value> changed = new TreeMap<>(after);
        changed.entrySet()
                .removeIf(output -> before.containsKey(output.getKey())
                        && comparison.isEqual(before.getOrDefault(output.getKey(), Value.NOTHING), output.getValue()));
        return changed;
    }

    /** Returns whether the plan has no changes, and has read every host. Only then is the cluster known to be unchanged. */
    public static boolean isUnchanged(Plan plan, SortedMap<String, Value> priorOutputs) {
        return hasNoChanges(plan, priorOutputs)
                && plan.omissions().silentHosts().isEmpty();
    }

    /** Returns why {@code -expect-no-changes} rejects a plan that is not {@link #isUnchanged}, as a sentence. */
    public static String unexpectedChanges(Plan plan, SortedMap<String, Value> priorOutputs) {
        return hasNoChanges(plan, priorOutputs)
                ? "-expect-no-changes is set, but " + OmissionsView.silence(plan.omissions()) + "."
                : "The plan has changes, but -expect-no-changes is set.";
    }

    /**
     * Returns the drift to show. Like Terraform, omits changed attributes of a provider's resource unless the plan acts
     * on that resource or is refresh-only. Such drift is often a side effect: for example, attaching a disk changes the
     * disk's attributes.
     */
    private static List<Change> relevantDrift(Plan plan) {
        if (plan.metadata().mode() == PlanOptions.Mode.REFRESH_ONLY) {
            return plan.drift();
        }
        Set<Address> involved = new HashSet<>();
        for (Change change : plan.changes()) {
            if (!(change instanceof Change.NoOp)) {
                involved.add(change.address());
            }
        }
        return plan.drift().stream()
                .filter(change -> !(change instanceof Change.Update)
                        || !Kinds.isProviderResource(change.address().kind())
                        || involved.contains(change.address()))
                .toList();
    }

    private String write(SortedMap<String, Value> priorOutputs) {
        List<Change> drift = relevantDrift(plan);
        if (!drift.isEmpty()) {
            out.append(style.bold(DRIFT)).append("\n\n");
            writeChanges(drift, changeView::drift);
        }
        if (!plan.isEmpty() && plan.metadata().mode() == PlanOptions.Mode.REFRESH_ONLY) {
            writeActions();
        } else if (!plan.isEmpty()) {
            writeLegend();
            out.append(introduction()).append("\n\n");
            writeActions();
            out.append(HookRunsView.render(plan, style, detail));
        }
        List<DiffRow> outputs = outputRows(priorOutputs);
        if (!outputs.isEmpty()) {
            out.append(OUTPUTS + ":\n").append(renderOutputs(outputs)).append('\n');
        }
        return out.toString();
    }

    private String introduction() {
        if (!plan.steps().isEmpty() || !visible.isEmpty()) {
            return "skep will perform the following actions:";
        } else if (ExposedSecrets.areRemovedBy(plan)) {
            return "skep will remove sensitive values from the state, and change no resource.";
        }
        return "skep will update the state, and change no resource.";
    }

    private String renderOutputs(List<DiffRow> outputs) {
        StringBuilder text = new StringBuilder();
        new DiffRowRenderer(style, text).write(outputs, /* column= */ 2);
        return text.toString();
    }

    private void writeLegend() {
        SortedSet<String> usedSymbols = new TreeSet<>();
        visible.forEach(change -> usedSymbols.add(change.symbol()));
        usedSymbols.remove(" ");
        if (detail == PlanDetail.SHORT) {
            // Each change has its action in words, so only the less obvious symbols need a legend.
            usedSymbols.retainAll(Set.of("-/+", "+/-", "<="));
        }
        if (usedSymbols.isEmpty()) {
            return;
        }
        out.append("Resource actions are indicated with the following symbols:\n");
        List.of(
                        "+ create",
                        "~ update in place",
                        "- destroy",
                        "-/+ destroy and then create replacement",
                        "+/- create replacement and then destroy",
                        "<= read (data source)",
                        ". remove from the state without destroying")
                .forEach(line -> {
                    String symbol = line.substring(0, line.indexOf(' '));
                    if (usedSymbols.contains(symbol)) {
                        out.append(" ".repeat(4 - symbol.length())).append(style.symbol(symbol));
                        out.append(line.substring(symbol.length())).append('\n');
                    }
                });
        out.append('\n');
    }

    private void writeActions() {
        List<Change> nonDestroying = nonDestroying();
        switch (detail) {
            case FULL -> writeByHeading(nonDestroying);
            case SHORT -> {
                writeCreations();
                writeByHeading(nonDestroying.stream()
                        .filter(change -> !Creations.covers(change))
                        .toList());
            }
            case CONCISE -> {
                types.byHeading(nonDestroying).values().forEach(groupChanges -> groupChanges.forEach(this::writeLine));
                out.append('\n');
            }
            case TREE -> {
                PlanTree.write(plan, types, nonDestroying, style, out);
                out.append('\n');
            }
            case SUMMARY -> {
                types.byHeading(nonDestroying)
                        .forEach((group, changes) -> out.append(String.format(
                                "  %-20s %s%n",
                                group.title(),
                                PlanSummary.of(changes, plan.omissions()).plannedText())));
                out.append('\n');
            }
        }
        forEachRemovalHeading(this::writeRemovals);
    }

    private void writeRemovals(String heading, List<Change> removals) {
        if (detail != PlanDetail.SHORT) {
            writeSection(heading, removals, changeView::planned);
            return;
        }
        PlanIndex index = new PlanIndex(plan);
        Map<Boolean, List<Change>> byTeardown =
                removals.stream().collect(Collectors.partitioningBy(change -> Teardown.covers(change, index)));
        writeChanges(byTeardown.getOrDefault(false, List.of()), changeView::plannedBriefly);
        List<String> lines = Teardown.lines(byTeardown.getOrDefault(true, List.of()), shown);
        if (!lines.isEmpty()) {
            out.append("  # These will be " + style.red("destroyed") + ":\n");
            lines.forEach(line -> out.append(width.wrapLine("  " + style.symbol("-") + " " + line, "    "))
                    .append('\n'));
            out.append('\n');
        }
    }

    private void writeByHeading(List<Change> changes) {
        types.byHeading(changes).forEach((group, ofGroup) -> writeSection(group.title(), ofGroup, changeView::planned));
    }

    private void writeCreations() {
        List<Creation> creations = Creations.of(plan, shown.listed(), types);
        CreationView view = new CreationView(style, width);
        creations.forEach(creation -> out.append(view.render(creation)));
        out.append(creations.isEmpty() ? "" : "\n");
    }

    private List<Change> nonDestroying() {
        return visible.stream().filter(change -> !isRemoval(change)).toList();
    }

    /**
     * Calls the action twice: with the resources to destroy, and with those to remove from the state. Both lists have
     * the kinds in reverse order, so that dependents come first.
     */
    private void forEachRemovalHeading(BiConsumer<String, List<Change>> action) {
        List<Change> removals = new ArrayList<>();
        types.byHeading(visible.stream().filter(PlanView::isRemoval).toList())
                .reversed()
                .values()
                .forEach(removals::addAll);
        action.accept(
                "To destroy",
                removals.stream().filter(Change.Delete.class::isInstance).toList());
        action.accept(
                "To remove from the state",
                removals.stream().filter(Change.Forget.class::isInstance).toList());
    }

    /** In the short view, each change says what it is, so it needs no heading. */
    private void writeSection(
            String heading, List<Change> changes, Function<List<Change>, List<ChangeBlock>> renderer) {
        if (!changes.isEmpty()) {
            out.append(detail == PlanDetail.SHORT ? "" : style.bold(heading) + "\n\n");
            writeChanges(changes, renderer);
        }
    }

    private void writeChanges(List<Change> changes, Function<List<Change>, List<ChangeBlock>> renderer) {
        if (detail.showsAttributes()) {
            renderer.apply(changes).forEach(block -> out.append(block.text()));
        } else {
            changes.forEach(this::writeLine);
            out.append('\n');
        }
    }

    private void writeLine(Change change) {
        out.append(lineRenderer.render(change)).append('\n');
    }

    private static boolean isRemoval(Change change) {
        return change instanceof Change.Delete || change instanceof Change.Forget;
    }

    private List<DiffRow> outputRows(SortedMap<String, Value> before) {
        SortedMap<String, Value> after = plan.outputs();
        OutputComparison comparison = new OutputComparison(plan.lineage());
        SortedSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<DiffRow> rows = new ArrayList<>();
        for (String name : names) {
            Value oldValue = before.getOrDefault(name, Value.NOTHING);
            Value newValue = after.getOrDefault(name, Value.NOTHING);
            if (!comparison.isEqual(oldValue, newValue) && isWorthShowing(oldValue, newValue)) {
                rows.add(DiffRows.changed(name, oldValue, newValue, /* forcesReplacement= */ false));
            }
        }
        return List.copyOf(rows);
    }

    /** The apply prints a new output once it is known, and a teardown takes every output with it. */
    private boolean isWorthShowing(Value before, Value after) {
        boolean isNewAndUnknown = before instanceof Value.Nothing && OpaqueValues.containsUnknown(after);
        return detail != PlanDetail.SHORT
                || visible.isEmpty()
                || !(isNewAndUnknown || plan.metadata().mode() == PlanOptions.Mode.DESTROY);
    }
}
