package io.skep.cli.command.state;

import io.skep.cli.adopt.AdoptReport;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.operation.RefreshedHosts;
import io.skep.cli.session.CommandSession;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.generic.inventory.HostBlockWriter;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.state.State;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hook.HookType;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.adopt.AdoptedTopology;
import io.skep.swarm.adopt.HostBlockEditor;
import io.skep.swarm.adopt.LiveSwarm;
import io.skep.swarm.adopt.LiveSwarmReader;
import io.skep.swarm.adopt.SwarmMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Implements {@code skep adopt}: refreshes the hosts, reads the swarm, writes the topology files and reports what they
 * contain.
 */
final class AdoptWorkflow {

    private static final String HOSTS_FILE = "hosts.hcl";
    private static final Set<String> ALLOWED_KINDS =
            Set.of(Kinds.HOST, Kinds.ENGINE, Kinds.ARCHIVE, Expiry.ADDRESS.kind(), HookType.KIND);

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
        return session.withCurrentTopology(this::adopt);
    }

    /** Adopts the swarm of the given managers. Its hosts are discovered and written to {@code hosts.hcl} first. */
    ExitCode adoptFromManagers(List<String> managers, HostBlockWriter hostWriter) throws InterruptedException {
        files.requireAbsent(outputFile);
        files.requireAbsent(HOSTS_FILE);
        TreeMap<String, String> hosts = new TreeMap<>();
        managers.forEach(address -> hosts.put(HostBlockWriter.uniqueLabel("manager", hosts), address));
        files.write(HOSTS_FILE, hostWriter.render(hosts));
        ExitCode exitCode = ExitCode.FAILED;
        try {
            exitCode = session.withCurrentTopology((topology, loaded) -> discoverHosts(topology, loaded, hostWriter));
            exitCode = exitCode == ExitCode.SUCCESS ? session.withCurrentTopology(this::adopt) : exitCode;
            return exitCode;
        } finally {
            if (exitCode != ExitCode.SUCCESS) {
                files.remove(HOSTS_FILE);
            }
        }
    }

    /** Writes a host block for every node that the managers know, labeled with the node's hostname. */
    private ExitCode discoverHosts(Topology topology, LoadedTopology loaded, HostBlockWriter hostWriter)
            throws InterruptedException {
        Discovery discovery = discover(topology, loaded);
        if (discovery.live().members().isEmpty()) {
            // A legacy swarm does not list its hosts, only its engines, so keep the hosts given on the command line.
            return ExitCode.SUCCESS;
        }
        TreeMap<String, String> addresses = new TreeMap<>();
        for (SwarmMember member : discovery.live().members()) {
            Optional<String> knownAddress = member.host()
                    .flatMap(host ->
                            HostOutputs.of(discovery.context().outputs(host)).address());
            addresses.put(
                    HostBlockWriter.uniqueLabel(member.hostname(), addresses), knownAddress.orElse(member.address()));
        }
        files.rewrite(HOSTS_FILE, hostWriter.render(addresses));
        return ExitCode.SUCCESS;
    }

    private ExitCode adopt(Topology topology, LoadedTopology loaded) throws InterruptedException {
        requireOnlyHosts(topology);
        Discovery discovery = discover(topology, loaded);
        SortedMap<String, String> edits = new HostBlockEditor(discovery.live().hostBlocks()).edit(loaded.files());
        String text = new AdoptedTopology(discovery.live(), discovery.unmanagedResources()).render();
        files.write(outputFile, text);
        edits.forEach(files::rewrite);
        printSummary(discovery.live(), edits.keySet());
        return ExitCode.SUCCESS;
    }

    /**
     * The result of reading an existing swarm.
     *
     * @param state skep's state before the swarm is adopted
     * @param context the context for further reads from the hosts
     * @param live the swarm as it currently runs
     */
    private record Discovery(State state, ReadContext context, LiveSwarm live) {

        /** Returns the hosts and engines of the swarm's nodes that are not in the state, with their import IDs. */
        SortedMap<Address, String> unmanagedResources() {
            TreeMap<Address, String> unmanaged = new TreeMap<>();
            for (Address host : live.hostBlocks().keySet()) {
                String id = HostOutputs.of(context.outputs(host)).id().orElse("");
                Stream.of(host, host.engine())
                        .filter(address -> state.resource(address).isEmpty())
                        .forEach(address -> unmanaged.put(address, id));
            }
            return unmanaged;
        }
    }

    private Discovery discover(Topology topology, LoadedTopology loaded) throws InterruptedException {
        RefreshedHosts refreshed = RefreshedHosts.refresh(session, topology, loaded);
        try {
            return new Discovery(
                    refreshed.state(), refreshed.context(), LiveSwarmReader.of(refreshed.context(), refreshed.hosts()));
        } catch (RemoteException e) {
            throw new UserError("Cannot read the swarm: " + e.getMessage(), e);
        }
    }

    private void requireOnlyHosts(Topology topology) {
        topology.resources().keySet().stream()
                .filter(address -> !ALLOWED_KINDS.contains(address.kind()))
                .findFirst()
                .ifPresent(address -> {
                    throw new UserError("The topology already declares " + address
                            + ". `skep adopt` requires a topology that contains only hosts."
                            + " To import individual resources, use import blocks.");
                });
    }

    private void printSummary(LiveSwarm live, Set<String> editedFiles) {
        StringBuilder text = new StringBuilder("Wrote ").append(outputFile);
        editedFiles.forEach(file -> text.append(", updated the hosts in ").append(file));
        text.append(".\n\n").append(new AdoptReport(live).text());
        String program = session.skep().invocation();
        text.append("\nNo host was changed. To review the import, run: ")
                .append(program)
                .append(" plan\nTo import the swarm without changing it, run: ")
                .append(program)
                .append(" apply");
        session.skep().context().out().println(text);
    }
}
