package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.operation.RefreshedHosts;
import io.skep.cli.session.CommandSession;
import io.skep.cli.view.AuditView.HostResult;
import io.skep.cli.view.HostNames;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.audit.AuditProbe;
import io.skep.provision.audit.HostAudit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Audits all of a topology's hosts concurrently for {@code skep audit}. Hosts that do not exist yet are skipped. */
final class HostAudits {

    private HostAudits() {}

    static List<HostResult> run(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        RefreshedHosts hosts = RefreshedHosts.refresh(session, topology, loaded);
        List<Callable<HostResult>> tasks = new ArrayList<>();
        for (Address host : hosts.hosts()) {
            if (!(hosts.observed().get(host) instanceof Observed.Absent)) {
                Entries engineSpec = Optional.ofNullable(topology.resources().get(host.engine()))
                        .map(Resource::spec)
                        .orElse(Entries.NONE);
                tasks.add(() -> auditHost(hosts.context(), host, engineSpec));
            }
        }
        List<HostResult> results = new ArrayList<>();
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            for (Future<HostResult> future : executor.invokeAll(tasks)) {
                results.add(future.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a host audit failed", e.getCause());
        } finally {
            executor.shutdownNow();
        }
        return results;
    }

    private static HostResult auditHost(ReadContext context, Address host, Entries engineSpec)
            throws InterruptedException {
        String name = HostOutputs.of(context.outputs(host)).nameOr(host);
        try {
            return new HostResult(
                    name,
                    HostNames.display(context, host),
                    Optional.of(HostAudit.of(AuditProbe.collect(context.connectReadOnly(host)), engineSpec)),
                    "");
        } catch (RemoteException | UserError e) {
            return new HostResult(
                    name, HostNames.display(context, host), Optional.empty(), String.valueOf(e.getMessage()));
        }
    }
}
