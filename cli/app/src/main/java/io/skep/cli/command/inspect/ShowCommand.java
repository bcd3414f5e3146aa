package io.skep.cli.command.inspect;

import io.skep.cli.components.Components;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.session.PlanningOptions;
import io.skep.cli.session.ViewOptions;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.cost.CostJson;
import io.skep.cli.view.cost.CostView;
import io.skep.cli.view.message.DiagnosticsView;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.plan.StateView;
import io.skep.cli.view.plan.json.PlanJson;
import io.skep.cli.view.plan.summary.PlanConclusion;
import io.skep.cli.view.review.PlanHtml;
import io.skep.cli.view.review.PlanMarkdown;
import io.skep.cli.view.review.PlanReview;
import io.skep.drivers.price.FleetCost;
import io.skep.drivers.price.PriceFile;
import io.skep.plans.core.plan.ExposedSecrets;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a saved plan or the state. Contacts no host. */
@Command(
        name = "show",
        description = "Show the state or a saved plan.",
        footer = {"  skep show", "  skep show -json next.plan", "  skep show -html next.plan"})
public final class ShowCommand extends ChildCommand {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "A saved plan. Default: show the state.")
    private @Nullable Path file;

    @Mixin
    private final ViewOptions view = new ViewOptions();

    @Option(names = "--prices", paramLabel = "FILE", description = PlanningOptions.PRICES_DESCRIPTION)
    private @Nullable Path prices;

    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Option(names = "--html", description = "Print the plan as one self-contained web page.")
    private boolean html;

    @Option(names = "--markdown", description = "Print the plan as a pull request comment.")
    private boolean markdown;

    @Option(names = "--no-color", description = "Disable colored output.")
    private boolean noColor;

    @Override
    public Integer call() {
        if (file == null && prices != null) {
            throw new UserError(
                    "-prices requires a plan. Specify a saved plan file, or run `skep plan -prices=" + prices + "`.");
        }
        if (html || markdown) {
            checkReviewFlags();
        }
        Optional<State> state = skep().state();
        String text = file == null ? renderState(state) : renderPlan(file, state);
        out().println(text.stripTrailing());
        return ExitCode.SUCCESS.number();
    }

    /** Rejects the arguments that conflict with {@code -html} or {@code -markdown}, the two formats for reviewers. */
    private void checkReviewFlags() {
        String flag = html ? "-html" : "-markdown";
        if (json || (html && markdown)) {
            throw new UserError("-json, -html and -markdown cannot be combined. Run `skep show` once for each format.");
        }
        if (file == null) {
            throw new UserError(flag + " requires a saved plan. Run `skep plan -out=next.plan`, then `skep show " + flag
                    + " next.plan`.");
        }
        if (!view.planDetail().showsAttributes()) {
            throw new UserError(flag + " cannot be combined with -concise, -tree or -summary. Remove that flag.");
        }
    }

    private String renderState(Optional<State> state) {
        if (json) {
            return PlanJson.renderState(state.orElseGet(() -> State.empty(/* lineage= */ "", /* topology= */ "")));
        }
        return state.map(current -> StateView.render(current, style())).orElse("No state exists yet.");
    }

    private String renderPlan(Path planFile, Optional<State> state) {
        Components components = skep().context().components().get();
        Plan plan = skep().readPlan(planFile);
        Optional<State> sameLineage = state.filter(current -> current.lineage().equals(plan.lineage()));
        // The state that the plan was made from. Empty if the state has changed since.
        Optional<State> prior = sameLineage
                .filter(current -> current.serial() == plan.serial())
                .map(current -> ExposedSecrets.marked(current, plan));
        // The cost also covers hosts that the plan does not change, and those are read from the state. Their cost is
        // the same before and after the apply, so any state of the plan's lineage will do, whatever its serial.
        Optional<FleetCost> cost = Optional.ofNullable(prices)
                .map(priceFile -> FleetCost.of(plan, sameLineage, PriceFile.read(skep().directory(), priceFile)));
        if (json) {
            JsonWriter.Fields document = PlanJson.planDocument(plan, prior);
            cost.ifPresent(fleetCost -> document.with("costs", CostJson.of(fleetCost)));
            return JsonWriter.toJson(document);
        }
        SortedMap<String, Value> priorOutputs = prior.map(State::outputs).orElseGet(TreeMap::new);
        if (html || markdown) {
            PlanReview review = PlanReview.of(plan, components.types(), priorOutputs, view.planDetail(), cost);
            return html ? PlanHtml.render(review) : PlanMarkdown.render(review);
        }
        TextWidth width = skep().context().width();
        return PlanView.changes(plan, components.types(), priorOutputs, style(), view.planDetail(), width)
                + cost.map(fleetCost -> CostView.render(fleetCost, style()).strip() + "\n\n")
                        .orElse("")
                + PlanConclusion.render(
                        plan,
                        components.types(),
                        view.planDetail(),
                        new DiagnosticsView(style(), width, /* compact= */ false),
                        width);
    }

    private AnsiStyle style() {
        return skep().context().terminal().apply(noColor).style();
    }
}
