package io.skep.cli.access;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.simulation.SimulatedEndpoint;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.provision.ssh.config.SshConfigRenderer;
import io.skep.provision.ssh.config.SshSyntax;
import io.skep.swarm.manager.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes the OpenSSH configuration with which users connect to hosts: {@code ssh -F .skep/ssh_config NAME}. It lists
 * every host with its address, user, key, jump hosts and known host key. The file is written after each apply and
 * each operation on hosts, and deleted along with the last host.
 */
public final class SshConfig {
    private final SkepCommand skep;
    private final Path file;
    private final Path knownHosts;

    public SshConfig(SkepCommand skep) {
        this.skep = skep;
        this.file = skep.dataDirectory().resolve("ssh_config");
        this.knownHosts = skep.dataDirectory().resolve("known_hosts");
    }

    public void write(State state) {
        TreeMap<String, String> namesByAddress = new TreeMap<>();
        sshHosts(state)
                .forEach((name, host) -> namesByAddress.put(host.address().toString(), name));
        SshConfigRenderer renderer = new SshConfigRenderer(endpoints(state), namesByAddress, knownHosts, file);
        writeOrDelete(file, renderer.renderConfig());
        writeOrDelete(knownHosts, renderer.renderKnownHosts());
    }

    /** Returns the path of the configuration file. */
    public Path file() {
        return file;
    }

    /**
     * Returns a hint with a command that inspects the cluster from its first manager, or else its first engine, or that
     * logs in to its first host. Skips silent hosts. Returns empty if there is no such host to log in to.
     */
    public Optional<String> nextStepHint(State state, List<Address> silentHosts) {
        Predicate<ResourceState> answers =
                resource -> !silentHosts.contains(resource.address().host());
        Optional<ResourceState> manager = resources(state, Kinds.NODE)
                .filter(answers)
                .filter(node -> NodeSpec.of(node.spec()).isManager())
                .findFirst();
        Optional<ResourceState> engine =
                resources(state, Kinds.ENGINE).filter(answers).findFirst();
        Optional<String> dockerCommand = manager.map(_ -> "docker node ls").or(() -> engine.map(_ -> "docker info"));
        return manager.or(() -> engine)
                .or(() -> resources(state, Kinds.HOST).filter(answers).findFirst())
                .map(resource -> state.resources().get(resource.address().host()))
                .flatMap(host -> hintFor(host, dockerCommand));
    }

    private static Stream<ResourceState> resources(State state, String kind) {
        return state.resources().values().stream()
                .filter(resource -> resource.address().kind().equals(kind));
    }

    private Optional<String> hintFor(ResourceState host, Optional<String> dockerCommand) {
        String alias = SshSyntax.alias(nameOf(host));
        String login =
                "ssh -F " + Command.quoteAll(List.of(skep.displayPath(file).toString(), alias));
        return Endpoint.fromOutputs(host.outputs())
                .filter(_ -> !SimulatedEndpoint.isSimulated(host.outputs()))
                .map(endpoint -> dockerCommand
                        .map(command -> "\nTo inspect the result on " + alias + ", run:\n  " + login
                                + (endpoint.user().equals("root") ? " " : " sudo ") + command)
                        .orElse("\nTo log in to " + alias + ", run:\n  " + login));
    }

    /** Returns the SSH endpoints by host name, excluding simulated hosts. */
    private SortedMap<String, Endpoint> endpoints(State state) {
        LocalPaths paths = new LocalPaths(skep.directory());
        TreeMap<String, Endpoint> hosts = new TreeMap<>();
        sshHosts(state)
                .forEach((name, host) -> Endpoint.fromOutputs(paths.resolve(host.outputs()))
                        .ifPresent(endpoint -> hosts.put(name, endpoint)));
        return hosts;
    }

    /** Returns the hosts in the state by name, excluding simulated hosts. */
    public static SortedMap<String, ResourceState> sshHosts(State state) {
        TreeMap<String, ResourceState> hosts = new TreeMap<>();
        for (ResourceState resource : state.resources().values()) {
            if (resource.address().is(Kinds.HOST) && !SimulatedEndpoint.isSimulated(resource.outputs())) {
                hosts.put(nameOf(resource), resource);
            }
        }
        return hosts;
    }

    private static String nameOf(ResourceState host) {
        return HostOutputs.of(host.outputs()).name().orElse(host.address().name());
    }

    /** Writes the file, creating its directory if needed. Empty content deletes the file. */
    static void writeOrDelete(Path path, String content) {
        try {
            if (content.isEmpty()) {
                Files.deleteIfExists(path);
            } else {
                Files.createDirectories(path.toAbsolutePath().getParent());
                GeneratedKeys.keepOutOfGit(path);
                Files.writeString(path, content);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + path, e);
        }
    }
}
