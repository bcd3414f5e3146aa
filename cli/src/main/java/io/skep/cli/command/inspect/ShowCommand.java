package io.skep.cli.command.inspect;

import io.skep.cli.components.Components;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.price.FleetCost;
import io.skep.cli.price.PriceFile;
import io.skep.cli.session.PlanningOptions;
import io.skep.cli.session.ViewOptions;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.plan.CostJson;
import io.skep.cli.view.plan.CostView;
import io.skep.cli.view.plan.PlanJson;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.plan.StateView;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Shows a saved plan, or what the state records. Looks at no host. */
@Command(
        name = "show",
        description = "Show the state or a saved plan.",
        footer = {"  skep show", "  skep show -json next.plan"})
public final class ShowCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "A saved plan. Default: show the state.")
    private @Nullable Path file;

    @Mixin
    private final ViewOptions view = new ViewOptions();

    @Option(names = "--prices", paramLabel = "FILE", description = PlanningOptions.PRICES)
    private @Nullable Path prices;

    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Option(names = "--no-color", description = "Disable colored output.")
    private boolean noColour;

    @Override
    public Integer call() {
        if (file == null && prices != null) {
            throw new UserError(
                    "-prices is about a plan: name the file of a saved one, or type plan -prices=" + prices + ".");
        }
        Optional<State> state = skep.state();
        String text = file == null ? stateText(state) : planText(file, state);
        skep.around().out().println(text.stripTrailing());
        return ExitCode.SUCCESS.number();
    }

    private String stateText(Optional<State> state) {
        if (json) {
            return new PlanJson(SkepVersion.NUMBER).state(state.orElseGet(ShowCommand::nothing));
        }
        return state.map(known -> StateView.of(known, paint())).orElse("Nothing was applied here yet.");
    }

    private String planText(Path typed, Optional<State> state) {
        Components rooms = skep.around().rooms().get();
        Plan plan = PlanFile.read(
                skep.directory().resolve(typed), rooms.types(), skep.keeping().sealing());
        Optional<State> same = state.filter(known -> known.lineage().equals(plan.lineage()));
        Optional<State> prior = same.filter(known -> known.serial() == plan.serial());
        // Hosts that the plan leaves out cost the same after it was done.
        Optional<FleetCost> cost = Optional.ofNullable(prices)
                .map(list -> FleetCost.of(plan, same, PriceFile.read(skep.directory(), list)));
        if (json) {
            JsonWriter.Fields document = new PlanJson(SkepVersion.NUMBER).planDocument(plan, prior);
            cost.ifPresent(each -> document.with("costs", CostJson.of(each)));
            return JsonWriter.text(document);
        }
        return PlanView.of(plan, prior.map(State::outputs).orElseGet(TreeMap::new), paint(), view.view())
                + cost.map(each -> CostView.of(each, paint())).orElse("");
    }

    private AnsiStyle paint() {
        return skep.around().terminal().apply(noColour).paint();
    }

    private static State nothing() {
        return new State("", 0, "", new TreeMap<>(), new TreeMap<>());
    }
}
