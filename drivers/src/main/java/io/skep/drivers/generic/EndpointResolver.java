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

/** Makes an endpoint of settings: the host's own, and the jumps before it in the order in which they are written. Nothing is looked at. */
record EndpointResolver(Site site) {

    private static final String KNOWN_HOSTS = "~/.ssh/known_hosts";

    /** How the host at an address is reached. */
    Endpoint endpoint(String address) {
        Entries settings = site.settings();
        Endpoint host = endpoint(address, settings, user(settings, "root"), credentials(settings));
        return way(settings, host).map(host::through).orElse(host);
    }

    /** A jump that does not say whom to log in as, or with which key, is entered like the host behind it. */
    private Optional<Jump> way(Entries settings, Endpoint host) {
        Optional<Jump> way = Optional.empty();
        for (Value each : Values.itemsOf(settings, "jump")) {
            if (Values.revealed(each) instanceof Entries jump) {
                Optional<Jump> before = way;
                Optional<Jump> here = Values.textOf(jump, "host")
                        .<Jump>map(text -> new Jump.OfTopology(address(text)))
                        .or(() -> Values.textOf(jump, "address")
                                .map(address -> new Jump.Machine(address, behind(before, jump, address, host))));
                way = here.or(() -> before);
            }
        }
        return way;
    }

    private Endpoint behind(Optional<Jump> before, Entries jump, String address, Endpoint host) {
        Credentials own = credentials(jump);
        boolean says = !own.keys().isEmpty()
                || own.agent().isPresent()
                || own.password().isPresent();
        Credentials hosts = host.credentials();
        Credentials used = says
                ? own
                : new Credentials(
                        hosts.key(),
                        hosts.certificate(),
                        hosts.agent(),
                        hosts.passphrase(),
                        Optional.empty(),
                        Optional.empty(),
                        hosts.extraKeys(),
                        configured() ? Fallback.ALL : hosts.fallback());
        Endpoint endpoint = endpoint(address, jump, user(jump, host.user()), used);
        return before.map(endpoint::through).orElse(endpoint);
    }

    private Endpoint endpoint(String address, Entries settings, String user, Credentials credentials) {
        return new Endpoint(
                address,
                Values.longOf(settings, "port").orElse(22L).intValue(),
                user,
                trust(settings),
                credentials,
                Optional.empty(),
                Values.boolOf(settings, "legacy_algorithms").orElse(false));
    }

    private static String user(Entries settings, String otherwise) {
        return Values.textOf(settings, "user").orElse(otherwise);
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
                Values.boolOf(settings, "identities_only").orElse(!configured()) ? Fallback.NONE : Fallback.AGENT);
    }

    /** With an ssh configuration, ssh's defaults apply. */
    private boolean configured() {
        return Values.textOf(site.settings(), "ssh_config").isPresent();
    }

    private HostTrust trust(Entries settings) {
        Optional<HostTrust> key = Values.textOf(settings, "host_key").map(HostTrust.PublicKey::new);
        Optional<HostTrust> print = Values.textOf(settings, "host_fingerprint").map(HostTrust.Fingerprint::new);
        return key.or(() -> print)
                .orElseGet(() -> new HostTrust.KnownHosts(
                        site.path(Values.textOf(settings, "known_hosts").orElse(KNOWN_HOSTS))));
    }

    /** A reference is kept without its kind, and with it where it leads into a module. */
    private static String address(String reference) {
        return reference.startsWith("module.") ? reference : "host." + reference;
    }
}
