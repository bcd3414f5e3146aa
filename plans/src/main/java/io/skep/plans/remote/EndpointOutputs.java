package io.skep.plans.remote;

import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The outputs that {@link Endpoint#toOutputs} writes, for a host or for the jump host in its {@code via}.
 *
 * @param host the address of a jump host that is part of the topology
 * @param name what messages call any other jump host
 */
record EndpointOutputs(
        Optional<String> address,
        @Default("22") int port,
        @Default("root") String user,
        Optional<String> hostKey,
        Optional<String> nextHostKey,
        Optional<String> hostFingerprint,
        Optional<String> knownHosts,
        Optional<String> key,
        Optional<String> certificate,
        Optional<String> agent,
        Optional<Value> passphrase,
        Optional<Value> password,
        Optional<Value> sudoPassword,
        List<String> extraKeys,
        Credentials.Fallback fallbackKeys,
        boolean legacyAlgorithms,
        Entries via,
        Optional<String> host,
        Optional<String> name) {
    private static final SpecReader<EndpointOutputs> READER = SpecReader.of(EndpointOutputs.class);

    static EndpointOutputs of(Entries outputs) {
        return READER.read(outputs);
    }

    Optional<Endpoint> toEndpoint() {
        return address.map(
                found -> new Endpoint(found, port, user, trust(), credentials(), of(via).toJump(), legacyAlgorithms));
    }

    private Optional<Jump> toJump() {
        return host.<Jump>map(Jump.OfTopology::new)
                .or(() -> toEndpoint().map(endpoint -> new Jump.Machine(name.orElse(endpoint.address()), endpoint)));
    }

    private HostTrust trust() {
        return hostKey.<HostTrust>map(current -> nextHostKey.isPresent()
                        ? new HostTrust.EitherKey(current, nextHostKey.get())
                        : new HostTrust.PublicKey(current))
                .or(() -> hostFingerprint.map(HostTrust.Fingerprint::new))
                .or(() -> knownHosts.map(file -> new HostTrust.KnownHosts(Path.of(file))))
                .orElseThrow(() ->
                        new IllegalArgumentException("the endpoint has no host_key, host_fingerprint or known_hosts"));
    }

    private Credentials credentials() {
        return new Credentials(
                key.map(Path::of),
                certificate.map(Path::of),
                agent.map(Path::of),
                passphrase,
                password,
                sudoPassword,
                extraKeys.stream().map(Path::of).toList(),
                fallbackKeys);
    }
}
