package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.operation.RefreshedHosts;
import io.skep.cli.session.CommandSession;
import io.skep.cli.view.AuditView.Audited;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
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

/** Looks at a topology's hosts for {@code skep audit}, at all of them at once. Hosts that do not exist yet are left out. */
final class HostAudits {

    private HostAudits() {}

    static List<Audited> of(CommandSession work, Topology topology, LoadedTopology project) throws InterruptedException {
        RefreshedHosts hosts = RefreshedHosts.of(work, topology, project);
        List<Callable<Audited>> looks = new ArrayList<>();
        for (Address host : hosts.hosts()) {
            if (!(hosts.seen().get(host) instanceof Observed.Absent)) {
                Entries engine = Optional.ofNullable(topology.resources().get(host.as("engine")))
                        .map(Resource::spec)
                        .orElse(Entries.NONE);
                looks.add(() -> one(hosts.window(), host, engine));
            }
        }
        List<Audited> audited = new ArrayList<>();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            for (Future<Audited> answer : threads.invokeAll(looks)) {
                audited.add(answer.get());
            }
        } catch (ExecutionException fault) {
            throw new IllegalStateException("a look for the audit failed", fault.getCause());
        } finally {
            threads.shutdownNow();
        }
        return audited;
    }

    private static Audited one(ReadContext window, Address host, Entries engine) throws InterruptedException {
        String name = Values.textOf(window.outputs(host), "name").orElse(host.label());
        try {
            return new Audited(name, Optional.of(HostAudit.of(AuditProbe.at(window.look(host)), engine)), "");
        } catch (RemoteException | UserError silent) {
            return new Audited(name, Optional.empty(), String.valueOf(silent.getMessage()));
        }
    }
}
