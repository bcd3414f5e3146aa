package io.skep.plans.remote;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where and as whom a host is reached over SSH; what a driver yields.
 *
 * @param address name or IP address, as the last jump before it knows it
 * @param port TCP port, 22 by default
 * @param user login name; when it is not root, commands go through {@code sudo}
 * @param trust how the host proves that it is the right one
 * @param credentials what to log in with
 * @param via what it is reached through; empty: it is reached from here
 * @param legacyAlgorithms whether algorithms that are known to be weak are allowed, for very old machines
 */
public record Endpoint(
        String address,
        int port,
        String user,
        HostTrust trust,
        Credentials credentials,
        Optional<Jump> via,
        boolean legacyAlgorithms) {

    /** Every output that {@link #toOutputs} may give. */
    public static final List<String> OUTPUTS = List.of(
            "address",
            "agent",
            "certificate",
            "extra_keys",
            "fallback_keys",
            "host_fingerprint",
            "host_key",
            "key",
            "known_hosts",
            "legacy_algorithms",
            "passphrase",
            "password",
            "port",
            "sudo_password",
            "user",
            "via");

    /** One that is reached from here, with a key file or else the agent's keys. */
    public Endpoint(String address, int port, String user, Optional<Path> key, HostTrust trust) {
        this(address, port, user, trust, Credentials.of(key), Optional.empty(), false);
    }

    /** The same, reached through a jump. */
    public Endpoint through(Jump jump) {
        return new Endpoint(address, port, user, trust, credentials, Optional.of(jump), legacyAlgorithms);
    }

    /** The same with other credentials. */
    public Endpoint with(Credentials others) {
        return new Endpoint(address, port, user, trust, others, via, legacyAlgorithms);
    }

    /** The same, known in another way. */
    public Endpoint with(HostTrust other) {
        return new Endpoint(address, port, user, other, credentials, via, legacyAlgorithms);
    }

    /** The outputs that describe this endpoint in the state; secrets stay secret values. */
    public Entries toOutputs() {
        TreeMap<String, Value> outputs = new TreeMap<>();
        outputs.put("address", new Text(address));
        outputs.put("port", Values.number(port));
        outputs.put("user", new Text(user));
        credentials.addTo(outputs);
        switch (trust) {
            case HostTrust.PublicKey(String line) -> outputs.put("host_key", new Text(line));
            case HostTrust.Fingerprint(String text) -> outputs.put("host_fingerprint", new Text(text));
            case HostTrust.KnownHosts(Path file) -> outputs.put("known_hosts", new Text(file.toString()));
        }
        via.ifPresent(jump -> outputs.put("via", jumpOutputs(jump)));
        if (legacyAlgorithms) {
            outputs.put("legacy_algorithms", Values.bool(true));
        }
        return new Entries(outputs);
    }

    /** Reads what {@link #toOutputs} wrote; empty where there is no address yet. */
    public static Optional<Endpoint> fromOutputs(Entries outputs) {
        return Values.textOf(outputs, "address")
                .map(address -> new Endpoint(
                        address,
                        Values.longOf(outputs, "port").orElse(22L).intValue(),
                        Values.textOf(outputs, "user").orElse("root"),
                        trustOf(outputs),
                        Credentials.fromOutputs(outputs),
                        jumpOf(Values.entriesOf(outputs, "via")),
                        Values.boolOf(outputs, "legacy_algorithms").orElse(false)));
    }

    private static Entries jumpOutputs(Jump jump) {
        return switch (jump) {
            case Jump.Machine(String name, Endpoint endpoint) ->
                endpoint.toOutputs().with("name", new Text(name));
            case Jump.OfTopology(String host) -> Entries.NONE.with("host", new Text(host));
        };
    }

    private static Optional<Jump> jumpOf(Entries via) {
        Optional<Jump> host = Values.textOf(via, "host").map(Jump.OfTopology::new);
        return host.or(() -> fromOutputs(via)
                .map(endpoint -> new Jump.Machine(Values.textOf(via, "name").orElse(endpoint.address()), endpoint)));
    }

    private static HostTrust trustOf(Entries outputs) {
        Optional<HostTrust> line = Values.textOf(outputs, "host_key").map(HostTrust.PublicKey::new);
        Optional<HostTrust> print = Values.textOf(outputs, "host_fingerprint").map(HostTrust.Fingerprint::new);
        Optional<HostTrust> file =
                Values.textOf(outputs, "known_hosts").map(text -> new HostTrust.KnownHosts(Path.of(text)));
        return line.or(() -> print)
                .or(() -> file)
                .orElseThrow(() -> new IllegalArgumentException("an endpoint says nothing about its host key"));
    }
}
