package io.skep.cli.access;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.NameSuggester;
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
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Finds the engines in a state that accept client certificates.
 *
 * @param dataDirectory the workspace's data directory, which holds the client certificates
 * @param displayPath shortens a path for a message
 * @param warnings receives a line if the local certificates are out of date
 */
public record TlsEngineLookup(Path dataDirectory, UnaryOperator<Path> displayPath, Consumer<String> warnings) {
    /**
     * Returns an engine and a client's files, without contacting the host.
     *
     * @param host its name or address; may be empty if only one engine accepts TLS clients
     * @param client empty for the first client
     */
    public TlsEngine find(State state, Optional<String> host, Optional<String> client) {
        SortedMap<String, String> engines = engines(state);
        if (engines.isEmpty()) {
            throw new UserError("No engine in this topology has TLS enabled." + " Add `tls { listen = \"0.0.0.0:2376\" }` to an engine block, then run `skep apply`.");
        }
        String name = host.map(typed -> nameOf(state, typed)).orElseGet(() -> only(engines));
        String endpoint = engines.get(name);
        if (endpoint == null) {
            throw new UserError("No host named \"" + name + "\" has an engine with TLS enabled." + NameSuggester.closest(name, engines.keySet()).map(close -> " Did you mean \"" + close + "\"?").orElse(" Hosts with TLS enabled: " + String.join(", ", engines.keySet()) + "."));
        }
        String who = client(state, client);
        Path files = files(who);
        if (new ClientFiles(files).outdated(state, Address.of(ClientType.KIND, who))) {
            warnings.accept("Warning: The certificates in " + displayPath.apply(files) + " are out of date: the CA was"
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

    /** Returns the name of the host that the argument refers to. The argument is a host name or a resource address. */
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
                            ? "The state has no client certificates. Add `clients = [\"NAME\"]` to the `tls` block, then run `skep apply`."
                            : "Client \"" + client + "\" does not exist. Available clients: " + String.join(", ", clients) + ".");
        }
        return client;
    }

    private Path files(String client) {
        Path folder = ClientFiles.of(dataDirectory, client).folder();
        if (!Files.isDirectory(folder)) {
            throw new UserError("The certificates of client " + client + " are not on this machine: directory " + displayPath.apply(folder) + " does not exist. Copy it from the machine that created them.");
        }
        return folder.toAbsolutePath();
    }
}
