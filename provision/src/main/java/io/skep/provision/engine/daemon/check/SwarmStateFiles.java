package io.skep.provision.engine.daemon.check;

import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.HostAddresses;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.facts.TopologyFacts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Explains an engine that does not start because the small files that describe its swarm membership are empty or
 * garbled, as after a power cut. The Raft log and the certificates next to them are usually intact.
 */
public final class SwarmStateFiles {

    private static final String START_SETTINGS = "docker-state.json";
    private static final String KNOWN_MANAGERS = "state.json";

    private SwarmStateFiles() {}

    /** Throws an error that names the damaged files and how to repair them, if there are any. */
    @WithoutEffect("only advises the command")
    public static void check(EngineHost host, EngineFiles files) throws RemoteException, InterruptedException {
        String directory = files.daemonJson().path("data-root").asString("/var/lib/docker") + "/swarm";
        List<String> damaged = new ArrayList<>();
        for (String name : List.of(START_SETTINGS, KNOWN_MANAGERS)) {
            // A file is damaged if it is not valid JSON. Wrapping it in an object lets any JSON
            // value parse.
            host.connection()
                    .download(directory + "/" + name)
                    .map(content -> new String(content, StandardCharsets.UTF_8))
                    .filter(text ->
                            JsonValues.parseObject("{\"content\":" + text + "}").isEmpty())
                    .ifPresent(_ -> damaged.add(directory + "/" + name));
        }
        if (!damaged.isEmpty()) {
            throw new UserError(
                    host.name() + ": Docker Engine does not start, because these files are empty or damaged: "
                            + String.join(", ", damaged),
                    new NextStep.RunOnHost(
                            host.engine().label(),
                            "systemctl stop docker.socket docker && " + repair(host, directory, damaged)
                                    + " && systemctl reset-failed docker && systemctl start docker"),
                    NextStep.skep("apply"));
        }
    }

    /**
     * Returns the script that repairs a node's damaged swarm files. A manager with a known address keeps its Raft log,
     * which may be the only copy. On any other node the directory is moved aside, so the engine starts outside the
     * swarm and the node rejoins.
     */
    private static String repair(EngineHost host, String directory, List<String> damaged)
            throws RemoteException, InterruptedException {
        TopologyFacts.SwarmNode node =
                TopologyFacts.SwarmNode.of(host.context().outputs(host.engine().node()));
        if (!node.isManager() || node.address().isEmpty()) {
            return Command.quoteAll(List.of("mv", directory, directory + "-before-")) + "$(date +%s)";
        }
        String settings = startSettings(host, node.address().get());
        return damaged.stream()
                .map(path -> path.endsWith(START_SETTINGS)
                        ? Command.quoteAll(List.of("echo", settings)) + " > " + Command.quote(path)
                        : Command.quoteAll(List.of("rm", path)))
                .collect(Collectors.joining(" && "));
    }

    /** Returns the addresses with which a manager joined, as the engine stores them. It advertises the port on which it listens. */
    private static String startSettings(EngineHost host, String advertised)
            throws RemoteException, InterruptedException {
        Entries planned = host.context().plannedSpec(host.engine().node());
        TopologyFacts.SwarmNode spec = TopologyFacts.SwarmNode.of(planned);
        HostAddresses addresses = HostAddresses.read(host.connection(), host.name());
        String listen = addresses.resolveWithPort(
                "listen_addr", spec.listenAddr().known().orElse("0.0.0.0"));
        String port = listen.substring(listen.lastIndexOf(':') + 1);
        var settings = JsonValues.empty()
                .put("LocalAddr", advertised)
                .put("ListenAddr", listen)
                .put("AdvertiseAddr", (advertised.contains(":") ? "[" + advertised + "]" : advertised) + ":" + port);
        Optional<String> dataPath = spec.dataPathAddr().known();
        if (dataPath.isPresent()) {
            settings.put("DataPathAddr", addresses.resolve("data_path_addr", dataPath.get()));
        }
        return settings.toString();
    }
}
