package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.ClusterReading;
import io.skep.cli.health.HealthInputs;
import io.skep.cli.health.RunningOperation;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.ProblemsView;
import io.skep.plans.core.config.Topology;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks each of the topology's hosts and the ports between them, without changing anything. */
@Command(
        name = "doctor",
        description = {
            "Diagnose hosts, their network, and the swarm.",
            "Checks ports and latency between hosts, clocks, disks, address pools, MTU, DNS, kernels, engines, nodes and services. Changes nothing. Exits with 1 if it finds an error."
        },
        footer = {"  skep doctor", "  skep doctor -no-ports -json"})
@UsesFlags(SessionFlags.PARALLELISM)
public final class DoctorCommand extends TopologyCommand {
    @Option(
            names = "--no-ports",
            description = "Skip the port checks, which take five seconds, or fifteen if a port is blocked.")
    private boolean noPorts;

    @Option(names = "--no-latency", description = "Skip measuring the latency between hosts.")
    private boolean noLatency;

    @Override
    public Integer call() throws Exception {
        return options.run(
                session -> session.withTopologyOrState((topology, loaded) -> diagnose(session, topology, loaded)));
    }

    private ExitCode diagnose(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        Optional<RunningOperation> operation =
                RunningOperation.read(session.backend().store());
        DoctorRun run = DoctorRun.run(session, topology, loaded, !noPorts, !noLatency);
        ClusterHealth health = ClusterHealth.judge(HealthInputs.of(
                ClusterReading.read(
                        run.hosts().state(),
                        run.hosts().refresh(),
                        loaded,
                        session.skep().context().redactor()),
                operation.or(() -> RunningOperation.read(session.backend().store())),
                run.findings()));
        String invocation = session.skep().invocation();
        TextWidth width = session.skep().context().width();
        out().println(
                        options.output().json()
                                ? run.view().json(ProblemsView.of(health, invocation, width))
                                : run.view()
                                        .withDisplayNames(run.displayNames())
                                        .text(ProblemsView.brief(health, invocation, width)));
        return health.hasErrors() ? ExitCode.FAILED : ExitCode.SUCCESS;
    }
}
