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
 * Describes how to reach a host over SSH. Drivers produce endpoints.
 *
 * @param address the host name or IP address, as seen from the last jump host if there is one
 * @param port the TCP port, 22 by default
 * @param user the login name; for a user other than root, commands run through {@code sudo}
 * @param trust how the host's key is verified
 * @param credentials the credentials to log in with
 * @param via the jump host; empty for a direct connection
 * @param legacyAlgorithms whether to allow algorithms that are known to be weak, for very old machines
 */
public record Endpoint(
        String address,
        int port,
        String user,
        HostTrust trust,
        Credentials credentials,
        Optional<Jump> via,
        boolean legacyAlgorithms) {

    /** The names of all outputs that {@link #toOutputs} may return for a driver's endpoint. */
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

    /**
     * Creates an endpoint for a direct connection that uses the key file if present, and the agent's keys otherwise.
     */
    public Endpoint(String address, int port, String user, Optional<Path> key, HostTrust trust) {
        this(address, port, user, trust, Credentials.of(key), Optional.empty(), false);
    }

    /** Returns a copy that is reached through a jump host. */
    public Endpoint through(Jump jump) {
        return new Endpoint(address, port, user, trust, credentials, Optional.of(jump), legacyAlgorithms);
    }

    /** Returns a copy with other credentials. */
    public Endpoint with(Credentials newCredentials) {
        return new Endpoint(address, port, user, trust, newCredentials, via, legacyAlgorithms);
    }

    /** Returns a copy that verifies the host key differently. */
    public Endpoint with(HostTrust newTrust) {
        return new Endpoint(address, port, user, newTrust, credentials, via, legacyAlgorithms);
    }

    /** Returns the outputs that describe this endpoint in the state. Secrets remain secret values. */
    public Entries toOutputs() {
        TreeMap<String, Value> outputs = new TreeMap<>();
        outputs.put("address", new Text(address));
        outputs.put("port", Values.number(port));
        outputs.put("user", new Text(user));
        credentials.addTo(outputs);
        switch (trust) {
            case HostTrust.PublicKey(String line) -> outputs.put("host_key", new Text(line));
            case HostTrust.EitherKey(String current, String next) -> {
                outputs.put("host_key", new Text(current));
                outputs.put("next_host_key", new Text(next));
            }
            case HostTrust.Fingerprint(String text) -> outputs.put("host_fingerprint", new Text(text));
            case HostTrust.KnownHosts(Path file) -> outputs.put("known_hosts", new Text(file.toString()));
        }
        via.ifPresent(jump -> outputs.put("via", jumpOutputs(jump)));
        if (legacyAlgorithms) {
            outputs.put("legacy_algorithms", Values.bool(true));
        }
        return new Entries(outputs);
    }

    /** Parses the result of {@link #toOutputs}. Returns empty if the host has no address yet. */
    public static Optional<Endpoint> fromOutputs(Entries outputs) {
        return EndpointOutputs.of(outputs).toEndpoint();
    }

    private static Entries jumpOutputs(Jump jump) {
        return switch (jump) {
            case Jump.Machine(String name, Endpoint endpoint) ->
                endpoint.toOutputs().with("name", new Text(name));
            case Jump.OfTopology(String host) -> Entries.NONE.with("host", new Text(host));
        };
    }
}
