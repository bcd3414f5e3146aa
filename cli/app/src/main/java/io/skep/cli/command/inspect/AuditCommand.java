package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.AuditView;
import io.skep.plans.core.config.Topology;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks the topology's hosts against the CIS Docker Benchmark, without changing them. */
@Command(
        name = "audit",
        description = {
            "Check the hosts against the CIS Docker Benchmark.",
            "Changes nothing. Exits with 1 if a check fails or a host is unreachable. engine { hardening = \"cis\" } applies the settings that are compatible with a swarm."
        },
        footer = "  skep audit -failed")
public final class AuditCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(names = "--failed", description = "Show only failed checks.")
    private boolean failedOnly;

    @Override
    public Integer call() throws Exception {
        return options.run(
                session -> session.withTopologyOrState((topology, loaded) -> audit(session, topology, loaded)));
    }

    private ExitCode audit(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        AuditView view = new AuditView(HostAudits.run(session, topology, loaded), failedOnly);
        session.skep().context().out().println(options.output().json() ? view.json() : view.text());
        return view.passes() ? ExitCode.SUCCESS : ExitCode.FAILED;
    }
}
