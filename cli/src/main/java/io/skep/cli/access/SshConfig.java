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
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets a person reach the hosts with plain {@code ssh -F .skep/ssh_config NAME}: the file names every host with its
 * address, user, key, jumps and the host key skep knows. Written after each apply, gone with the last host.
 */
public final class SshConfig {
    private final SkepCommand skep;
    private final Path file;
    private final Path knownHosts;

    public SshConfig(SkepCommand skep) {
        this.skep = skep;
        this.file = skep.ownFolder().resolve("ssh_config");
        this.knownHosts = skep.ownFolder().resolve("known_hosts");
    }

    public void write(State state) {
        TreeMap<String, String> names = new TreeMap<>();
        recorded(state).forEach((name, host) -> names.put(host.address().toString(), name));
        SshConfigRenderer text = new SshConfigRenderer(hosts(state), names, knownHosts, file);
        put(file, text.config());
        put(knownHosts, text.keys());
    }

    /** The configuration as it is written. */
    public Path file() {
        return file;
    }

    /** What to type to see the cluster from its first manager; empty where there is no host. */
    public Optional<String> nextCommand(State state) {
        Optional<Address> manager = state.resources().values().stream()
                .filter(each -> each.address().kind().equals("node"))
                .filter(each -> Values.textOf(each.spec(), "role")
                        .filter("manager"::equals)
                        .isPresent())
                .map(each -> each.address().as("host"))
                .findFirst();
        return manager.or(() -> state.resources().keySet().stream()
                        .filter(each -> each.kind().equals("host"))
                        .findFirst())
                .flatMap(host -> Optional.ofNullable(state.resources().get(host)))
                .flatMap(host -> command(host, manager.isPresent() ? "docker node ls" : "docker info"));
    }

    private Optional<String> command(ResourceState host, String docker) {
        return Endpoint.fromOutputs(host.outputs())
                .filter(_ -> !SimulatedEndpoint.is(host.outputs()))
                .map(endpoint -> "\nTo see it on " + SshSyntax.alias(nameOf(host)) + ", type:\n  ssh -F "
                        + Command.quoted(List.of(skep.seenFromShell(file).toString(), SshSyntax.alias(nameOf(host))))
                        + (endpoint.user().equals("root") ? " " : " sudo ") + docker);
    }

    /** How the hosts are reached that are no simulated ones, by name. */
    private SortedMap<String, Endpoint> hosts(State state) {
        LocalPaths paths = new LocalPaths(skep.directory());
        TreeMap<String, Endpoint> hosts = new TreeMap<>();
        recorded(state)
                .forEach((name, host) -> Endpoint.fromOutputs(paths.resolve(host.outputs()))
                        .ifPresent(endpoint -> hosts.put(name, endpoint)));
        return hosts;
    }

    /** The same hosts as they are recorded. */
    public static SortedMap<String, ResourceState> recorded(State state) {
        TreeMap<String, ResourceState> hosts = new TreeMap<>();
        for (ResourceState each : state.resources().values()) {
            if (each.address().kind().equals("host") && !SimulatedEndpoint.is(each.outputs())) {
                hosts.put(nameOf(each), each);
            }
        }
        return hosts;
    }

    private static String nameOf(ResourceState host) {
        return Values.textOf(host.outputs(), "name").orElse(host.address().name());
    }

    /** Writes the file, creating its directory if needed. Empty content deletes the file. */
    static void put(Path path, String content) {
        try {
            if (content.isEmpty()) {
                Files.deleteIfExists(path);
            } else {
                Files.createDirectories(path.toAbsolutePath().getParent());
                GeneratedKeys.keepOutOfGit(path);
                Files.writeString(path, content);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write " + path, failed);
        }
    }
}
