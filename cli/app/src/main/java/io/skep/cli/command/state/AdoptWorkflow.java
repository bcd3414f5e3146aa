package io.skep.cli.command.state;

import io.skep.cli.adopt.AdoptReport;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.operation.RefreshedHosts;
import io.skep.cli.session.CommandSession;
import io.skep.cli.takeover.HostLogin;
import io.skep.cli.takeover.SwarmFiles;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.generic.inventory.HostBlockLabels;
import io.skep.drivers.host.BackingVm;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.state.State;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hook.HookType;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceFile;
import io.skep.swarm.cluster.adopt.LiveSwarm;
import io.skep.swarm.cluster.adopt.LiveSwarmReader;
import io.skep.swarm.cluster.adopt.SwarmMember;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Implements {@code skep adopt}: refreshes the hosts, reads the swarm, writes the topology files and reports what they
 * contain.
 */
final class AdoptWorkflow {

    private static final Set<String> ALLOWED_KINDS =
            Set.of(Kinds.HOST, Kinds.ENGINE, Kinds.ARCHIVE, Expiry.ADDRESS.kind(), HookType.KIND, Kinds.CLOUD_INIT);

    private final CommandSession session;
    private final String outputFile;
    private final GeneratedFiles files;

    AdoptWorkflow(CommandSession session, String outputFile) {
        this.session = session;
        this.outputFile = outputFile;
        this.files = new GeneratedFiles(session.skep().directory());
    }

    /** Adopts the swarm that runs on the hosts already in the topology. */
    ExitCode adoptFromTopology() throws InterruptedException {
        files.requireAbsent(outputFile);
        return session.withWholeTopology(this::adopt);
    }

    /** Adopts the swarm of the given managers. Its hosts are discovered and written to {@code hosts.hcl} first. */
    ExitCode adoptFromManagers(List<String> managers, HostLogin login) throws InterruptedException {
        files.requireAbsent(outputFile);
        files.requireAbsent(SwarmFiles.HOSTS);
        TreeMap<String, String> hosts = new TreeMap<>();
        managers.forEach(address -> hosts.put(HostBlockLabels.unique("manager", hosts), address));
        files.write(SwarmFiles.HOSTS, login.genericHosts(hosts));
        ExitCode exitCode = ExitCode.FAILED;
        try {
            exitCode = session.withWholeTopology((topology, loaded) -> discoverHosts(topology, loaded, login));
            exitCode = exitCode == ExitCode.SUCCESS ? session.withWholeTopology(this::adopt) : exitCode;
            return exitCode;
        } finally {
            if (exitCode != ExitCode.SUCCESS) {
                files.remove(SwarmFiles.HOSTS);
            }
        }
    }

    /** Writes a host block for every node that the managers know, labeled with the node's hostname. */
    private ExitCode discoverHosts(Topology topology, LoadedTopology loaded, HostLogin login)
            throws InterruptedException {
        ReadContext reads = RefreshedHosts.refresh(session, topology, loaded).context();
        LiveSwarm live = read(topology, reads);
        if (live.members().isEmpty()) {
            // A legacy swarm does not list its hosts, only its engines, so keep the hosts given on the command line.
            return ExitCode.SUCCESS;
        }
        TreeMap<String, String> addresses = new TreeMap<>();
        for (SwarmMember member : live.members()) {
            Optional<String> knownAddress = member.host()
                    .flatMap(host -> HostOutputs.of(reads.outputs(host)).address());
            addresses.put(HostBlockLabels.unique(member.hostname(), addresses), knownAddress.orElse(member.address()));
        }
        files.rewrite(SwarmFiles.HOSTS, login.genericHosts(addresses));
        return ExitCode.SUCCESS;
    }

    private ExitCode adopt(Topology topology, LoadedTopology loaded) throws InterruptedException {
        firstOfSwarm(topology).ifPresent(address -> {
            throw new UserError("The topology already declares " + address
                    + ". `skep adopt` requires a topology that contains only hosts and providers' resources."
                    + " To import individual resources, use import blocks.");
        });
        SwarmFiles swarm;
        if (topology.resources().keySet().stream().anyMatch(address -> Kinds.isFromProvider(address.kind()))) {
            // Only a plan finds a VM that an import block names.
            State state = session.store().load().orElseGet(() -> State.empty("none", topology.name()));
            DraftPlan plan = DraftPlan.of(session, topology, loaded, state);
            swarm = filesFor(session, plan.result().topology(), plan.reads(), state, loaded.files());
        } else {
            RefreshedHosts refreshed = RefreshedHosts.refresh(session, topology, loaded);
            swarm = filesFor(session, topology, refreshed.context(), refreshed.state(), loaded.files());
        }
        if (!swarm.variables().isEmpty()) {
            files.requireAbsent(SwarmFiles.VARIABLES);
        }
        Optional<String> gitignore =
                swarm.variables().isEmpty() ? Optional.empty() : SwarmFiles.gitignore(files.directory());
        files.write(outputFile, swarm.topology());
        gitignore.ifPresent(text -> files.writeOrRewrite(SwarmFiles.GITIGNORE, text));
        if (!swarm.variables().isEmpty()) {
            AtomicFile.write(
                    files.directory().resolve(SwarmFiles.VARIABLES),
                    swarm.variablesText().getBytes(StandardCharsets.UTF_8));
        }
        swarm.edits().forEach(files::rewrite);
        printSummary(swarm);
        return ExitCode.SUCCESS;
    }

    /** Returns a resource that shows that the topology describes a swarm already. */
    static Optional<Address> firstOfSwarm(Topology topology) {
        return topology.resources().keySet().stream()
                .filter(address -> !ALLOWED_KINDS.contains(address.kind()) && !Kinds.isFromProvider(address.kind()))
                .findFirst();
    }

    /** Returns the files for the swarm that runs on the hosts of a topology. */
    static SwarmFiles filesFor(
            CommandSession session, Topology topology, ReadContext reads, State state, List<SourceFile> sources)
            throws InterruptedException {
        Map<Address, String> ids = new HashMap<>();
        for (Address host : hostsOf(topology)) {
            BackingVm.of(topology.spec(host))
                    .map(vm -> vm.resource().toString())
                    .or(() -> HostOutputs.of(reads.outputs(host)).id())
                    .ifPresent(id -> ids.put(host, id));
        }
        return SwarmFiles.of(
                read(topology, reads),
                ids,
                state,
                sources,
                session.skep().context().redactor());
    }

    private static List<Address> hostsOf(Topology topology) {
        return topology.resources().keySet().stream()
                .filter(address -> address.is(Kinds.HOST))
                .toList();
    }

    private static LiveSwarm read(Topology topology, ReadContext reads) throws InterruptedException {
        try {
            return LiveSwarmReader.of(reads, hostsOf(topology));
        } catch (RemoteException e) {
            throw new UserError("Cannot read the swarm: " + e.getMessage(), e);
        }
    }

    private void printSummary(SwarmFiles swarm) {
        StringBuilder text = new StringBuilder("Wrote ").append(outputFile);
        swarm.edits()
                .keySet()
                .forEach(file -> text.append(", updated the hosts in ").append(file));
        text.append(".\n\n").append(new AdoptReport(swarm).text());
        String program = session.skep().invocation();
        text.append("\nNo host was changed. To review the import, run: ")
                .append(program)
                .append(" plan\nTo import the swarm without changing it, run: ")
                .append(program)
                .append(" apply");
        session.skep().context().out().println(text);
    }
}
