package io.skep.drivers.support;

import io.skep.drivers.Site;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Credentials.Fallback;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/**
 * Builds the {@link Endpoint} of a host from its settings, with its jump hosts in the order in which they are declared.
 * Performs no I/O.
 */
public record EndpointResolver(Site site) {

    /** Returns the endpoint of the host at {@code address}. */
    public Endpoint endpoint(String address) {
        SshSettings settings = SshSettings.of(site.settings());
        Endpoint host = buildEndpoint(address, settings, settings.user().orElse("root"), credentials(site.settings()));
        return resolveJumps(settings, host).map(host::through).orElse(host);
    }

    /**
     * Returns the last jump host of the chain, if any. A jump host without its own user or credentials inherits the
     * user and keys of the target host.
     */
    private Optional<Jump> resolveJumps(SshSettings settings, Endpoint host) {
        Optional<Jump> route = Optional.empty();
        for (Entries block : settings.jump()) {
            SshSettings jump = SshSettings.of(block);
            Optional<Jump> previous = route;
            route = jump.host()
                    .map(JumpHost::inTopology)
                    .or(() -> jump.address()
                            .map(address -> new Jump.Machine(address, jumpEndpoint(previous, block, address, host))))
                    .or(() -> previous);
        }
        return route;
    }

    private Endpoint jumpEndpoint(Optional<Jump> previous, Entries jump, String address, Endpoint host) {
        Credentials jumpCredentials = credentials(jump);
        boolean hasOwnCredentials = !jumpCredentials.keys().isEmpty()
                || jumpCredentials.agent().isPresent()
                || jumpCredentials.password().isPresent();
        Credentials hostCredentials = host.credentials();
        Credentials effective = hasOwnCredentials
                ? jumpCredentials
                : new Credentials(
                        hostCredentials.key(),
                        hostCredentials.certificate(),
                        hostCredentials.agent(),
                        hostCredentials.passphrase(),
                        Optional.empty(),
                        Optional.empty(),
                        hostCredentials.extraKeys(),
                        usesSshConfig() ? Fallback.ALL : hostCredentials.fallback());
        SshSettings settings = SshSettings.of(jump);
        Endpoint endpoint = buildEndpoint(address, settings, settings.user().orElse(host.user()), effective);
        return previous.map(endpoint::through).orElse(endpoint);
    }

    private Endpoint buildEndpoint(String address, SshSettings settings, String user, Credentials credentials) {
        return new Endpoint(
                address,
                settings.portOrDefault(),
                user,
                trust(settings),
                credentials,
                Optional.empty(),
                settings.legacyAlgorithms());
    }

    private Credentials credentials(Entries block) {
        SshSettings settings = SshSettings.of(block);
        return new Credentials(
                settings.key().map(site::path),
                settings.certificate().map(site::path),
                settings.agent().map(site::path),
                Credentials.secret(block, "passphrase"),
                Credentials.secret(block, "password"),
                Credentials.secret(block, "sudo_password"),
                settings.extraKeys().stream().map(site::path).toList(),
                settings.identitiesOnly().orElse(!usesSshConfig()) ? Fallback.NONE : Fallback.AGENT);
    }

    /** Returns whether {@code ssh_config} is set, in which case ssh's defaults apply. */
    private boolean usesSshConfig() {
        return SshSettings.of(site.settings()).sshConfig().isPresent();
    }

    private HostTrust trust(SshSettings settings) {
        Optional<HostTrust> key = settings.hostKey().map(HostTrust.PublicKey::new);
        Optional<HostTrust> fingerprint = settings.hostFingerprint().map(HostTrust.Fingerprint::new);
        return key.or(() -> fingerprint).orElseGet(() -> new HostTrust.KnownHosts(site.path(settings.knownHosts())));
    }
}
