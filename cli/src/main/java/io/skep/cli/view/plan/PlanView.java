package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.view.diff.DiffRow;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.diff.DiffRows;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Renders a plan as text: first the drift, then the planned actions and their reasons in dependency order, with the
 * resources to destroy last. Has no side effects, and the same plan always produces the same text.
 */
public final class PlanView {
    private static final String NO_CHANGES = "No changes. The cluster matches the topology.";

    private final AnsiStyle style;
    private final PlanDetail detail;
    private final StringBuilder out = new StringBuilder();
    private final PlanMetadata metadata;
    private final ChangeView changeView;
    private final ChangeLineRenderer lineRenderer;

    private PlanView(AnsiStyle style, PlanDetail detail, PlanMetadata metadata) {
        this.style = style;
        this.detail = detail;
        this.metadata = metadata;
        this.changeView = new ChangeView(style, out, metadata);
        this.lineRenderer = new ChangeLineRenderer(style, metadata);
    }

    /**
     * Renders a plan in full detail, ending with a newline.
     *
     * @param priorOutputs the outputs after the last apply, used to show which outputs will change
     */
    public static String render(Plan plan, SortedMap<String, Value> priorOutputs, AnsiStyle style) {
        return render(plan, priorOutputs, style, PlanDetail.FULL);
    }

    /** Renders a plan at the given level of detail, ending with a newline. */
    public static String render(Plan plan, SortedMap<String, Value> priorOutputs, AnsiStyle style, PlanDetail detail) {
        return new PlanView(style, detail, plan.metadata()).write(plan, priorOutputs);
    }

    /** Returns whether the plan has no actions and changes no outputs. */
    public static boolean hasNoChanges(Plan plan, SortedMap<String, Value> priorOutputs) {
        return plan.isEmpty() && new OutputComparison(plan.lineage()).allEqual(priorOutputs, plan.outputs());
    }

    private String write(Plan plan, SortedMap<String, Value> priorOutputs) {
        writeDrift(plan.drift());
        List<DiffRow> outputs = outputRows(priorOutputs, plan);
        if (plan.isEmpty()) {
            out.append(style.bold(style.green(NO_CHANGES))).append('\n');
        } else if (plan.metadata().mode() == PlanOptions.Mode.REFRESH_ONLY) {
            writeActions(plan);
            out.append(style.bold("This is a refresh-only plan, so no resources will change."))
                    .append(" Applying it saves the refreshed values to the state.\n");
        } else {
            writeLegend(plan.changes());
            out.append("skep will perform the following actions:\n\n");
            writeActions(plan);
            writeHookRuns(plan);
            out.append(style.bold("Plan: "))
                    .append(PlanSummary.of(plan).plannedText())
                    .append(".\n");
        }
        if (!outputs.isEmpty()) {
            out.append("\nChanges to outputs:\n");
            new DiffRowRenderer(style, out).write(outputs, 2);
        }
        return out.toString();
    }

    private void writeDrift(List<Change> drift) {
        List<Change> visible = visibleChanges(drift);
        if (visible.isEmpty()) {
            return;
        }
        out.append(style.bold("Objects have changed outside of skep")).append("\n\n");
        if (detail == PlanDetail.FULL) {
            visible.forEach(changeView::writeDrift);
        } else {
            visible.forEach(change -> out.append(lineRenderer.render(change)).append('\n'));
            out.append('\n');
        }
    }

    private void writeLegend(List<Change> planned) {
        SortedSet<String> usedSymbols = new TreeSet<>();
        visibleChanges(planned).forEach(change -> usedSymbols.add(change.symbol()));
        usedSymbols.remove(" ");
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

    private void writeActions(Plan plan) {
        List<Change> visible = visibleChanges(plan.changes());
        List<Change> nonDestroying =
                visible.stream().filter(change -> !isRemoval(change)).toList();
        switch (detail) {
            case FULL ->
                ResourceGroup.groupChanges(nonDestroying).forEach((group, groupChanges) -> {
                    out.append(style.bold(group.title())).append("\n\n");
                    groupChanges.forEach(changeView::writePlanned);
                });
            case CONCISE -> {
                ResourceGroup.groupChanges(nonDestroying)
                        .values()
                        .forEach(groupChanges -> groupChanges.forEach(this::writeLine));
                out.append('\n');
            }
            case TREE -> {
                PlanTree.write(plan, nonDestroying, style, out);
                out.append('\n');
            }
            case SUMMARY -> PlanCounts.write(nonDestroying, out);
        }
        List<Change> removals = new ArrayList<>();
        ResourceGroup.groupChanges(visible.stream().filter(PlanView::isRemoval).toList())
                .reversed()
                .values()
                .forEach(removals::addAll);
        writeRemovals(
                "Destroyed",
                removals.stream().filter(Change.Delete.class::isInstance).toList());
        writeRemovals(
                "Removed from the state",
                removals.stream().filter(Change.Forget.class::isInstance).toList());
    }

    private void writeRemovals(String heading, List<Change> removals) {
        if (!removals.isEmpty()) {
            out.append(style.bold(heading)).append("\n\n");
            if (detail == PlanDetail.FULL) {
                removals.forEach(changeView::writePlanned);
            } else {
                removals.forEach(this::writeLine);
                out.append('\n');
            }
        }
    }

    private void writeLine(Change change) {
        out.append(lineRenderer.render(change)).append('\n');
    }

    private static boolean isRemoval(Change change) {
        return change instanceof Change.Delete || change instanceof Change.Forget;
    }

    /** Returns the changes to show: those that have an action, and those that are moved or imported. */
    private List<Change> visibleChanges(List<Change> planned) {
        return planned.stream()
                .filter(change -> !(change instanceof Change.NoOp)
                        || metadata.imports().containsKey(change.address())
                        || metadata.moves().containsKey(change.address()))
                .toList();
    }

    private static List<DiffRow> outputRows(SortedMap<String, Value> before, Plan plan) {
        SortedMap<String, Value> after = plan.outputs();
        OutputComparison comparison = new OutputComparison(plan.lineage());
        SortedSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<DiffRow> rows = new ArrayList<>();
        for (String name : names) {
            Value oldValue = before.getOrDefault(name, Value.NOTHING);
            Value newValue = after.getOrDefault(name, Value.NOTHING);
            if (!comparison.isEqual(oldValue, newValue)) {
                rows.add(DiffRows.changed(name, oldValue, newValue, false));
            }
        }
        return Collections.unmodifiableList(rows);
    }

    private void writeHookRuns(Plan plan) {
        List<String> lines = HookRunsView.lines(plan);
        if (!lines.isEmpty()) {
            out.append(style.bold("Hooks that will run")).append("\n\n");
            lines.forEach(line -> out.append("  ").append(line).append('\n'));
            out.append('\n');
        }
    }
}
