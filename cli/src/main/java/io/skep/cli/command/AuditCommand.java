package io.skep.cli.command;

import io.skep.cli.ExitCode;
import io.skep.cli.show.AuditText;
import io.skep.plans.topology.Topology;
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
    private final WorkOptions options = new WorkOptions();

    @Option(names = "--failed", description = "Show only failed checks.")
    private boolean failed;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((topology, project) -> audited(work, topology, project)));
    }

    private ExitCode audited(Work work, Topology topology, Project project) throws InterruptedException {
        AuditText text = new AuditText(HostAudits.of(work, topology, project), failed);
        work.skep().around().out().println(options.shown().json() ? text.json() : text.text());
        return text.passes() ? ExitCode.SUCCESS : ExitCode.FAILED;
    }
}
