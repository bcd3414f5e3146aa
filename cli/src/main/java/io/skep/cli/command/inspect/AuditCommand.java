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

/** Judges the topology's hosts by the CIS Docker Benchmark. Changes nothing on them. */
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
    private boolean failed;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((topology, project) -> audited(work, topology, project)));
    }

    private ExitCode audited(CommandSession work, Topology topology, LoadedTopology project) throws InterruptedException {
        AuditView text = new AuditView(HostAudits.of(work, topology, project), failed);
        work.skep().around().out().println(options.shown().json() ? text.json() : text.text());
        return text.passes() ? ExitCode.SUCCESS : ExitCode.FAILED;
    }
}
