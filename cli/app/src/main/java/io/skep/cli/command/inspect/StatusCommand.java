package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.ClusterReading;
import io.skep.cli.health.HealthInputs;
import io.skep.cli.health.RunningOperation;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.session.WorkspaceOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.ProblemsView;
import io.skep.cli.view.StatusJson;
import io.skep.cli.view.StatusMetrics;
import io.skep.cli.view.StatusView;
import io.skep.cli.view.plan.summary.PlanDetail;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Shows the health of hosts, nodes and services, with quorum, address usage, certificates and drift. Takes no lock and
 * changes nothing.
 */
@Command(
        name = "status",
        description = {
            "Show the health of hosts, nodes and services.",
            "Ends with what needs attention, such as a lost quorum, a full subnet, an expiring certificate or drift. Takes no lock and changes nothing."
        },
        footer = {"  skep status", "  skep status -full", "  skep status -prometheus"})
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.STATUS_VIEW})
public final class StatusCommand extends TopologyCommand {
    @Mixin
    private final WorkspaceOptions workspaces = new WorkspaceOptions();

    @Option(
            names = "--prometheus",
            description = "Print metrics in Prometheus's text format. Exits with 0 even if no manager responds.")
    private boolean prometheus;

    @Override
    public Integer call() throws Exception {
        if (prometheus && options.output().json()) {
            throw new UserError("Use either -prometheus or -json.");
        }
        if (prometheus && workspaces.selectsSeveral(skep())) {
            throw new UserError("-prometheus describes one workspace. Run the command for each, with -workspace=NAME.");
        }
        CommandSession.SessionAction action =
                session -> session.withTopologyOrState((topology, loaded) -> showStatus(session, topology, loaded));
        return prometheus
                ? options.runReportingToStandardError(action)
                : workspaces.run(options, WorkspaceOptions.Use.EXISTING, false, action);
    }

    private ExitCode showStatus(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        String workspace = session.skep().workspace().name();
        if (!prometheus && !options.output().json()) {
            session.announceWorkspace();
        }
        // Read before and after the state, because an apply may end or start in between.
        Optional<RunningOperation> operation =
                RunningOperation.read(session.backend().store());
        Optional<State> state = session.store().load();
        if (state.isEmpty() || state.get().resources().isEmpty()) {
            print(
                    prometheus
                            ? metrics(topology, state).render()
                            : options.output().json()
                                    ? JsonWriter.toJson(StatusJson.empty().with("workspace", workspace))
                                    : "No resources are in the state. Run `"
                                            + session.skep().invocation()
                                            + " apply` to create the topology's resources.");
            return ExitCode.SUCCESS;
        }
        // A scheduled run should be silent unless something is wrong.
        EventListener progress = prometheus ? _ -> {} : session.reporter().display();
        RefreshResult refresh = new RefreshOperation(session.operationContext(loaded.resolver(), progress))
                .run(state.get(), topology.directives());
        ClusterReading cluster = ClusterReading.read(
                state.get(), refresh, loaded, skep().context().redactor());
        ClusterHealth health = ClusterHealth.judge(HealthInputs.of(
                cluster,
                operation.or(() -> RunningOperation.read(session.backend().store())),
                List.of()));
        if (prometheus) {
            print(metrics(topology, state).with(cluster, health).render());
            return ExitCode.SUCCESS;
        }
        String invocation = session.skep().invocation();
        TextWidth width = skep().context().width();
        if (options.output().json()) {
            print(JsonWriter.toJson(StatusJson.of(cluster, ProblemsView.of(health, invocation, width))
                    .with("workspace", workspace)));
        } else {
            StatusView view = new StatusView(cluster, health);
            // The display prints its summary of the refresh first, so the verdict is the last line.
            session.reporter()
                    .display()
                    .print(
                            options.output().planDetail() == PlanDetail.FULL
                                    ? view.full(ProblemsView.of(health, invocation, width))
                                    : view.brief(ProblemsView.brief(health, invocation, width)));
        }
        return cluster.swarmError().isPresent() ? ExitCode.FAILED : ExitCode.SUCCESS;
    }

    private StatusMetrics metrics(Topology topology, Optional<State> state) {
        SkepCommand skep = skep();
        return new StatusMetrics(
                topology.name(),
                skep.workspace().name(),
                state,
                skep.context().clock().now());
    }
}
