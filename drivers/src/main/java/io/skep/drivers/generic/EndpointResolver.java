package io.skep.drivers.generic;

import io.skep.drivers.Site;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Credentials.Fallback;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/**
 * Builds the {@link Endpoint} of a host from its settings, with its jump hosts in the order in which they are declared.
 * Performs no I/O.
 */
record EndpointResolver(Site site) {

    private static final String DEFAULT_KNOWN_HOSTS = "~/.ssh/known_hosts";

    /** Returns the endpoint of the host at {@code address}. */
    Endpoint endpoint(String address) {
        Entries settings = site.settings();
        Endpoint host = buildEndpoint(address, settings, user(settings, "root"), credentials(settings));
        return resolveJumps(settings, host).map(host::through).orElse(host);
    }

    /**
     * Returns the last jump host of the chain, if any. A jump host without its own user or credentials inherits the
     * user and keys of the target host.
     */
    private Optional<Jump> resolveJumps(Entries settings, Endpoint host) {
        Optional<Jump> route = Optional.empty();
        for (Value item : Values.itemsOf(settings, "jump")) {
            if (Values.revealed(item) instanceof Entries jump) {
                Optional<Jump> previous = route;
                Optional<Jump> current = Values.textOf(jump, "host")
                        .<Jump>map(text -> new Jump.OfTopology(resourceAddress(text)))
                        .or(() -> Values.textOf(jump, "address")
                                .map(address ->
                                        new Jump.Machine(address, jumpEndpoint(previous, jump, address, host))));
                route = current.or(() -> previous);
            }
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
        Endpoint endpoint = buildEndpoint(address, jump, user(jump, host.user()), effective);
        return previous.map(endpoint::through).orElse(endpoint);
    }

    private Endpoint buildEndpoint(String address, Entries settings, String user, Credentials credentials) {
        return new Endpoint(
                address,
                Values.longOf(settings, "port").orElse(22L).intValue(),
                user,
                trust(settings),
                credentials,
                Optional.empty(),
                Values.boolOf(settings, "legacy_algorithms").orElse(false));
    }

    private static String user(Entries settings, String defaultUser) {
        return Values.textOf(settings, "user").orElse(defaultUser);
    }

    private Credentials credentials(Entries settings) {
        return new Credentials(
                Values.textOf(settings, "key").map(site::path),
                Values.textOf(settings, "certificate").map(site::path),
                Values.textOf(settings, "agent").map(site::path),
                Credentials.secret(settings, "passphrase"),
                Credentials.secret(settings, "password"),
                Credentials.secret(settings, "sudo_password"),
                Values.textsOf(settings, "extra_keys").stream().map(site::path).toList(),
                Values.boolOf(settings, "identities_only").orElse(!usesSshConfig()) ? Fallback.NONE : Fallback.AGENT);
    }

    /** Returns whether {@code ssh_config} is set, in which case ssh's defaults apply. */
    private boolean usesSshConfig() {
        return Values.textOf(site.settings(), "ssh_config").isPresent();
    }

    private HostTrust trust(Entries settings) {
        Optional<HostTrust> key = Values.textOf(settings, "host_key").map(HostTrust.PublicKey::new);
        Optional<HostTrust> fingerprint =
                Values.textOf(settings, "host_fingerprint").map(HostTrust.Fingerprint::new);
        return key.or(() -> fingerprint)
                .orElseGet(() -> new HostTrust.KnownHosts(
                        site.path(Values.textOf(settings, "known_hosts").orElse(DEFAULT_KNOWN_HOSTS))));
    }

    /**
     * Converts a host reference to a resource address. A reference omits the resource type unless it points into a
     * module.
     */
    private static String resourceAddress(String reference) {
        return reference.startsWith("module.") ? reference : "host." + reference;
    }
}
