package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.operation.RefreshedHosts;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.AuditView;
import io.skep.cli.view.AuditView.HostResult;
import io.skep.cli.view.HostNames;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.Topology;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Observed;
import io.skep.provision.audit.AuditProbe;
import io.skep.provision.audit.HostAudit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks the topology's hosts against the CIS Docker Benchmark, without changing them. */
@Command(
        name = "audit",
        description = {
            "Check the hosts against the CIS Docker Benchmark.",
            "Changes nothing. Exits with 1 if a check fails or a host is unreachable. engine { hardening = \"cis\" } applies the settings that are compatible with a swarm."
        },
        footer = "  skep audit -failed")
@UsesFlags(SessionFlags.PARALLELISM)
public final class AuditCommand extends TopologyCommand {
    @Option(names = "--failed", description = "Show only failed checks.")
    private boolean failedOnly;

    @Override
    public Integer call() throws Exception {
        return options.run(
                session -> session.withTopologyOrState((topology, loaded) -> audit(session, topology, loaded)));
    }

    private ExitCode audit(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        AuditView view =
                new AuditView(auditHosts(RefreshedHosts.refresh(session, topology, loaded), topology), failedOnly);
        out().println(
                        options.output().json()
                                ? view.json()
                                : view.text(skep().context().width()));
        return view.passes() ? ExitCode.SUCCESS : ExitCode.FAILED;
    }

    /** Audits the hosts at the same time. Those that do not exist yet are skipped. */
    private static List<HostResult> auditHosts(RefreshedHosts hosts, Topology topology) throws InterruptedException {
        List<Address> existing = hosts.hosts().stream()
                .filter(host -> !(hosts.observed().get(host) instanceof Observed.Absent))
                .toList();
        return FanOut.map(existing, Integer.MAX_VALUE, host -> auditHost(hosts.context(), host, topology));
    }

    private static HostResult auditHost(ReadContext context, Address host, Topology topology)
            throws InterruptedException {
        String name = HostOutputs.of(context.outputs(host)).nameOr(host);
        String display = HostNames.display(context, host);
        try {
            HostAudit audit =
                    HostAudit.of(AuditProbe.collect(context.connectReadOnly(host)), topology.spec(host.engine()));
            return new HostResult(name, display, Optional.of(audit), "");
        } catch (RemoteException | UserError e) {
            return new HostResult(name, display, Optional.empty(), String.valueOf(e.getMessage()));
        }
    }
}
