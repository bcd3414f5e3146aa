package io.skep.cli.access;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.Suggestions;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.daemon.EngineEndpoint;
import io.skep.provision.tls.ClientFiles;
import io.skep.provision.tls.ClientType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An engine that has TLS enabled, with the certificate files of one client.
 *
 * @param name the name of the engine's host
 * @param client the client that the files belong to
 * @param endpoint the engine's address, such as {@code tcp://10.0.0.5:2376}
 * @param files the absolute path of the directory with {@code ca.pem}, {@code cert.pem} and {@code key.pem}
 */
public record TlsEngine(String name, String client, String endpoint, Path files) {

    /**
     * Finds an engine in the current state, without contacting any host.
     *
     * @param host the host's name or address, or empty if only one engine has TLS enabled
     * @param client the client's name, or empty for the first client
     */
    public static TlsEngine of(SkepCommand skep, Optional<String> host, Optional<String> client) {
        State state = skep.state()
                .orElseThrow(
                        () -> new UserError("No state exists yet. Run `" + skep.typed() + " apply` to create the topology's resources."));
        return of(skep, state, host, client);
    }

    /** Finds an engine in the given state. */
    static TlsEngine of(SkepCommand skep, State state, Optional<String> host, Optional<String> client) {
        SortedMap<String, String> engines = engines(state);
        if (engines.isEmpty()) {
            throw new UserError("No engine in this topology has TLS enabled." + " Add tls { listen = \"0.0.0.0:2376\" } to an engine block, then run `skep apply`.");
        }
        String name = host.map(typed -> nameOf(state, typed)).orElseGet(() -> only(engines));
        String endpoint = engines.get(name);
        if (endpoint == null) {
            throw new UserError("No host named \"" + name + "\" has an engine with TLS enabled." + Suggestions.to(name, engines.keySet()).map(close -> " Did you mean \"" + close + "\"?").orElse(" Hosts with TLS: " + String.join(", ", engines.keySet()) + "."));
        }
        String who = client(state, client);
        Path files = files(skep, who);
        if (new ClientFiles(files).outdated(state, Address.of(ClientType.KIND, who))) {
            skep.around()
                    .err()
                    .println(
                            "Warning: The certificates in " + skep.seenFromShell(files) + " are out of date: the CA was"
                                    + " rotated or the certificate was renewed on another machine. Copy .skep/tls from that machine, or run"
                                    + " `skep state rekey` there with a passphrase: an encrypted state carries its keys.");
        }
        return new TlsEngine(name, who, endpoint, files);
    }

    private static SortedMap<String, String> engines(State state) {
        TreeMap<String, String> engines = new TreeMap<>();
        for (ResourceState engine : state.resources().values()) {
            if (engine.address().kind().equals(EngineType.KIND)) {
                Address host = engine.address().as("host");
                Entries outputs = state.recorded(host).map(ResourceState::outputs).orElse(Entries.NONE);
                EngineEndpoint.of(engine.spec(), outputs)
                        .ifPresent(endpoint -> engines.put(name(host, outputs), endpoint));
            }
        }
        return engines;
    }

    private static String only(Map<String, String> engines) {
        if (engines.size() > 1) {
            throw new UserError("More than one engine has TLS enabled. Specify one of these hosts: " + String.join(", ", engines.keySet()) + ".");
        }
        return engines.keySet().iterator().next();
    }

    /** Resolves a host's resource address to its name. Any other argument is returned unchanged. */
    private static String nameOf(State state, String typed) {
        return state.resources().values().stream()
                .filter(each -> each.address().toString().equals(typed))
                .map(each -> name(each.address(), each.outputs()))
                .findFirst()
                .orElse(typed);
    }

    private static String name(Address host, Entries outputs) {
        return Values.textOf(outputs, "name").orElse(host.label());
    }

    private static String client(State state, Optional<String> typed) {
        List<String> clients = state.resources().keySet().stream()
                .filter(each -> each.kind().equals(ClientType.KIND))
                .map(Address::name)
                .toList();
        String client = typed.orElseGet(() -> clients.isEmpty() ? "" : clients.getFirst());
        if (!clients.contains(client)) {
            throw new UserError(
                    clients.isEmpty()
                            ? "No client certificate exists. Add clients = [\"NAME\"] to the tls block, then run `skep apply`."
                            : "Client \"" + client + "\" does not exist. Available clients: " + String.join(", ", clients) + ".");
        }
        return client;
    }

    private static Path files(SkepCommand skep, String client) {
        Path folder = ClientFiles.of(skep.ownFolder(), client).folder();
        if (!Files.isDirectory(folder)) {
            throw new UserError("The certificates of client " + client + " are not on this machine: directory " + skep.seenFromShell(folder) + " does not exist. Copy it from the machine that created them.");
        }
        return folder.toAbsolutePath();
    }
}
