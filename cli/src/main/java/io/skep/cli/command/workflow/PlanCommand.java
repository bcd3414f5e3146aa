package io.skep.cli.command.workflow;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.plan.PlanView;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.text.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what apply would do. Changes nothing. */
@Command(
        name = "plan",
        description = "Show the changes that apply would make.",
        footer = {"  skep plan", "  skep plan -out=next.plan"})
public final class PlanCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Save the plan, so that skep apply FILE makes exactly these changes.")
    private @Nullable Path out;

    @Option(
            names = "--detailed-exitcode",
            description = "Exit with 2 if there are changes, and with 0 if there are none.")
    private boolean detailed;

    @Option(names = "--destroy", description = "Plan to destroy everything.")
    private boolean destroy;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((topology, project) -> plan(work, topology, project)));
    }

    private ExitCode plan(CommandSession work, Topology topology, LoadedTopology project) throws InterruptedException {
        Optional<Plan> planned = work.plan(topology, project, destroy);
        if (planned.isEmpty()) {
            return work.unplanned();
        }
        Plan plan = planned.get();
        SortedMap<String, Value> known = work.knownOutputs();
        boolean same = PlanView.sameAsBefore(plan, known);
        work.show(plan, known);
        Optional<Path> file = Optional.ofNullable(out);
        file.ifPresent(path -> PlanFile.write(
                options.skep().directory().resolve(path),
                plan,
                work.types(),
                work.keeping().sealing()));
        if (!same || file.isPresent()) {
            work.report().advice(advice(plan, file));
        }
        return (detailed || options.planning().expectsNothing()) && !same ? ExitCode.CHANGES : ExitCode.SUCCESS;
    }

    private String advice(Plan plan, Optional<Path> file) {
        String apply = options.skep().typed() + (destroy && file.isEmpty() ? " destroy" : " apply");
        Set<String> open = plan.variables().keySet();
        return file.map(path -> "\nThe plan is saved. To do exactly this, type:\n  " + apply
                        + options.planning().typedVariables(open) + " "
                        + io.skep.plans.remote.Command.quoted(List.of(path.toString())))
                .orElseGet(() ->
                        "\nTo do this, type:\n  " + apply + options.planning().typedAgain(open));
    }
}
