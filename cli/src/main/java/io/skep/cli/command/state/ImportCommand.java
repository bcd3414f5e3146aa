package io.skep.cli.command.state;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.operation.ApplyWorkflow;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.Directives.Import;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOptions;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Takes up one thing that is there already: from then on skep looks after it. Nothing is changed on it. */
@Command(
        name = "import",
        description = {"Bring an existing resource under skep's management.", "The resource itself is not changed."},
        footer = "  skep import service.web web")
public final class ImportCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Parameters(
            index = "0",
            paramLabel = "ADDRESS",
            description = "The resource's address in the topology, such as host.web.")
    private String address = "";

    @Parameters(index = "1", paramLabel = "ID", description = "The resource's own name, ID or network address.")
    private String id = "";

    @Override
    public Integer call() throws Exception {
        return options.doing(this::take);
    }

    private ExitCode take(CommandSession work) throws InterruptedException {
        if (options.planning().decides()) {
            throw new UserError("import takes up the one resource it is given, and nothing else is planned with it.");
        }
        Address wanted = parsed();
        if (work.store().load().flatMap((State state) -> state.recorded(wanted)).isPresent()) {
            throw new UserError(wanted + " is in the state already. To let go of it first, use a removed block.");
        }
        return work.withTopology((topology, project) -> take(wanted, work, topology, project));
    }

    private ExitCode take(Address wanted, CommandSession work, Topology topology, LoadedTopology project) throws InterruptedException {
        Topology only = topology.with(topology.directions().importing(wanted, new Import(id, "the command line")));
        PlanOptions narrow = new PlanOptions(
                List.of(wanted.toString()), List.of(), List.of(), PlanOptions.Mode.IMPORT_ONLY, false, true);
        Optional<Plan> planned = work.plan(only, project, narrow);
        if (planned.isEmpty()) {
            return work.unplanned();
        }
        work.report().plan(planned.get(), work.knownOutputs());
        return new ApplyWorkflow(work, options.shown(), false).apply(planned.get(), project.resolving(), "import");
    }

    private Address parsed() {
        try {
            return Address.parse(address);
        } catch (IllegalArgumentException wrong) {
            throw new UserError(String.valueOf(wrong.getMessage()), wrong);
        }
    }
}
