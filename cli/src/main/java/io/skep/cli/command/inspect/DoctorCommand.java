package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.Topology;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Looks the topology's hosts over: each alone, and the ports from each to each other. Changes nothing on them. */
@Command(
        name = "doctor",
        description = {
            "Diagnose hosts, their network, and the swarm.",
            "Checks ports between hosts, clocks, disks, address pools, MTU, DNS, kernels, engines, nodes and services. Changes nothing. Exits with 1 if it finds an error."
        },
        footer = {"  skep doctor", "  skep doctor -no-ports -json"})
public final class DoctorCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(
            names = "--no-ports",
            description = "Skip the port checks, which take five seconds, or fifteen if a port is blocked.")
    private boolean noPorts;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((topology, project) -> examined(work, topology, project)));
    }

    private ExitCode examined(CommandSession work, Topology topology, LoadedTopology project) throws InterruptedException {
        DoctorRun examination = DoctorRun.of(work, topology, project, !noPorts);
        boolean json = options.shown().json();
        work.skep()
                .around()
                .out()
                .println(json ? examination.text().json() : examination.text().text());
        return examination.healthy() ? ExitCode.SUCCESS : ExitCode.FAILED;
    }
}
