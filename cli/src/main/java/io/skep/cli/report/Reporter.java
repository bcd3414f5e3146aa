package io.skep.cli.report;

import io.skep.cli.price.FleetCost;
import io.skep.cli.view.plan.PlanSummary;
import io.skep.cli.view.progress.ProgressDisplay;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.SortedMap;

/** Tells what a command finds and does: to a person, or to a program with {@code -json}. */
public interface Reporter extends AutoCloseable {

    /** Where progress goes. */
    ProgressDisplay screen();

    /** Errors and warnings. */
    void diagnostics(List<Diagnostic> diagnostics, Sources sources);

    /** What ended the command before its time; the error stream gets it besides. */
    void failed(RuntimeException failure);

    /** A plan; {@code known} are the outputs after the last apply. */
    void plan(Plan plan, SortedMap<String, Value> known);

    /** What the hosts of the plan just told cost. */
    void costs(FleetCost cost);

    /** That a plan is about to be carried out, which a saved one is without having been told. */
    void begins(Plan plan);

    /** That everything planned is done; {@code operation} is {@code apply} or {@code destroy}. */
    void done(PlanSummary summary, String operation, String took);

    void outputs(SortedMap<String, Value> outputs);

    /** Something a person may want to know or type next; programs are not told. */
    void advice(String text);

    @Override
    void close();
}
