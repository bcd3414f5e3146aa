package io.skep.cli.command.state;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.operation.ApplyWorkflow;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.Directives.Import;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Brings one existing resource under skep's management, without changing it. */
@Command(
        name = "import",
        description = {"Bring an existing resource under skep's management.", "The resource itself is not changed."},
        footer = "  skep import service.web web")
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.PLAN_VIEW})
public final class ImportCommand extends TopologyCommand {
    @Parameters(
            index = "0",
            paramLabel = "ADDRESS",
            description = "The resource's address in the topology, such as host.web.")
    private String address = "";

    @Parameters(
            index = "1",
            paramLabel = "ID",
            description = "The resource's own name, ID or network address, or the ID that its provider defines.")
    private String id = "";

    @Override
    public Integer call() throws Exception {
        return options.run(this::importResource);
    }

    private ExitCode importResource(CommandSession session) throws InterruptedException {
        if (options.planning().hasPlanShapingOptions()) {
            throw new UserError(
                    "`skep import` imports only the given resource. It cannot be combined with -target, -exclude,"
                            + " -replace, -refresh-only, -forget-unreachable, -lost or -erase-volumes.");
        }
        Address target = parseAddress();
        if (Kinds.isPassive(target.kind())) {
            throw new UserError(
                    "Cannot import " + target + ": data sources and provider configurations follow the topology.");
        }
        if (session.store()
                .load()
                .flatMap((State state) -> state.resource(target))
                .isPresent()) {
            throw new UserError(target + " is already in the state. To import it again, first run `skep state rm "
                    + io.skep.plans.remote.Command.quote(target.toString()) + "`.");
        }
        return session.withTopology((topology, loaded) -> importResource(target, session, topology, loaded));
    }

    private ExitCode importResource(Address target, CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        Topology withImport = topology.map(
                each -> each.with(each.directives().withOnlyImport(target, new Import(id, "the command line"))));
        PlanOptions importOptions = new PlanOptions(
                List.of(target.toString()),
                /* excludes= */ List.of(),
                /* replaces= */ List.of(),
                PlanOptions.Mode.IMPORT_ONLY,
                /* forgetUnreachable= */ false,
                /* refresh= */ true);
        Optional<Plan> planned = session.planner().plan(withImport, loaded, importOptions);
        if (planned.isEmpty()) {
            return session.planner().failureExitCode();
        }
        session.planner().show(planned.get(), session.planner().priorOutputs());
        return new ApplyWorkflow(session, /* autoApprove= */ false).apply(planned.get(), loaded.resolver(), "import");
    }

    private Address parseAddress() {
        try {
            return Address.parse(address);
        } catch (IllegalArgumentException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }
}
