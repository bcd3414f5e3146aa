package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.view.diff.DiffRow;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.diff.DiffRows;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.model.PlanOptions;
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
    private static final String NOTHING_TO_DO = "No changes. The cluster matches the topology.";

    private final AnsiStyle paint;
    private final PlanDetail view;
    private final StringBuilder out = new StringBuilder();
    private final PlanMetadata terms;
    private final ChangeView changes;
    private final ChangeLine lines;

    private PlanView(AnsiStyle paint, PlanDetail view, PlanMetadata terms) {
        this.paint = paint;
        this.view = view;
        this.terms = terms;
        this.changes = new ChangeView(paint, out, terms);
        this.lines = new ChangeLine(paint, terms);
    }

    /**
     * Renders a plan in full detail, ending with a newline.
     *
     * @param known the outputs after the last apply, used to show which outputs will change
     */
    public static String of(Plan plan, SortedMap<String, Value> known, AnsiStyle paint) {
        return of(plan, known, paint, PlanDetail.FULL);
    }

    /** Renders a plan at the given level of detail, ending with a newline. */
    public static String of(Plan plan, SortedMap<String, Value> known, AnsiStyle paint, PlanDetail view) {
        return new PlanView(paint, view, plan.terms()).write(plan, known);
    }

    /** Returns whether the plan has no actions and changes no outputs. */
    public static boolean sameAsBefore(Plan plan, SortedMap<String, Value> known) {
        return plan.empty() && new OutputComparison(plan.lineage()).all(known, plan.outputs());
    }

    private String write(Plan plan, SortedMap<String, Value> known) {
        drift(plan.drift());
        List<DiffRow> outputs = outputs(known, plan);
        if (plan.empty()) {
            out.append(paint.bold(paint.green(NOTHING_TO_DO))).append('\n');
        } else if (plan.terms().mode() == PlanOptions.Mode.REFRESH_ONLY) {
            actions(plan);
            out.append(paint.bold("This is a refresh-only plan, so no resources will change."))
                    .append(" Applying it saves the refreshed values to the state.\n");
        } else {
            legend(plan.changes());
            out.append("skep will perform the following actions:\n\n");
            actions(plan);
            out.append(paint.bold("Plan: ")).append(PlanSummary.of(plan).text()).append(".\n");
        }
        if (!outputs.isEmpty()) {
            out.append("\nChanges to outputs:\n");
            new DiffRowRenderer(paint, out).write(outputs, 2);
        }
        return out.toString();
    }

    private void drift(List<Change> drift) {
        List<Change> real = acting(drift);
        if (real.isEmpty()) {
            return;
        }
        out.append(paint.bold("Objects have changed outside of skep")).append("\n\n");
        if (view == PlanDetail.FULL) {
            real.forEach(changes::drifted);
        } else {
            real.forEach(change -> out.append(lines.of(change)).append('\n'));
            out.append('\n');
        }
    }

    private void legend(List<Change> planned) {
        SortedSet<String> used = new TreeSet<>();
        acting(planned).forEach(change -> used.add(change.sign()));
        used.remove(" ");
        if (used.isEmpty()) {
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
                    String sign = line.substring(0, line.indexOf(' '));
                    if (used.contains(sign)) {
                        out.append(" ".repeat(4 - sign.length())).append(paint.sign(sign));
                        out.append(line.substring(sign.length())).append('\n');
                    }
                });
        out.append('\n');
    }

    private void actions(Plan plan) {
        List<Change> real = acting(plan.changes());
        List<Change> kept = real.stream().filter(each -> !goes(each)).toList();
        switch (view) {
            case FULL ->
                ResourceGroup.sorted(kept).forEach((group, mine) -> {
                    out.append(paint.bold(group.title())).append("\n\n");
                    mine.forEach(changes::planned);
                });
            case CONCISE -> {
                ResourceGroup.sorted(kept).values().forEach(mine -> mine.forEach(this::line));
                out.append('\n');
            }
            case TREE -> {
                PlanTree.write(plan, kept, paint, out);
                out.append('\n');
            }
            case SUMMARY -> PlanCounts.write(kept, out);
        }
        List<Change> gone = new ArrayList<>();
        ResourceGroup.sorted(real.stream().filter(PlanView::goes).toList())
                .reversed()
                .values()
                .forEach(gone::addAll);
        if (!gone.isEmpty()) {
            out.append(paint.bold("Destroyed")).append("\n\n");
            if (view == PlanDetail.FULL) {
                gone.forEach(changes::planned);
            } else {
                gone.forEach(this::line);
                out.append('\n');
            }
        }
    }

    private void line(Change change) {
        out.append(lines.of(change)).append('\n');
    }

    private static boolean goes(Change change) {
        return change instanceof Change.Delete || change instanceof Change.Forget;
    }

    /** Returns the changes to show: those that have an action, and those that are moved or imported. */
    private List<Change> acting(List<Change> planned) {
        return planned.stream()
                .filter(change -> !(change instanceof Change.NoOp)
                        || terms.imported().containsKey(change.address())
                        || terms.moves().containsKey(change.address()))
                .toList();
    }

    private static List<DiffRow> outputs(SortedMap<String, Value> before, Plan plan) {
        SortedMap<String, Value> after = plan.outputs();
        OutputComparison same = new OutputComparison(plan.lineage());
        SortedSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<DiffRow> rows = new ArrayList<>();
        for (String name : names) {
            Value old = before.getOrDefault(name, Value.NOTHING);
            Value young = after.getOrDefault(name, Value.NOTHING);
            if (!same.same(old, young)) {
                rows.add(DiffRows.changed(name, old, young, false));
            }
        }
        return Collections.unmodifiableList(rows);
    }
}
