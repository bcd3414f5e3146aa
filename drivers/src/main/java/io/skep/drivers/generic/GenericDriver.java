package io.skep.drivers.generic;

import static io.skep.drivers.support.DriverSchemas.isSet;

import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.generic.sshconfig.LocalUser;
import io.skep.drivers.support.JumpHost;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Credentials.Fallback;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adopts existing machines that are reachable over SSH.
 *
 * <p>The configuration is the source of truth: a host counts as existing as soon as its address is known, and an
 * unreachable host is detected by the code that later connects to it. This driver never reads or changes anything on
 * the machine.
 */
public final class GenericDriver implements Driver {

    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final Schema SETTINGS = GenericSettings.schema();

    @Override
    public String name() {
        return "generic";
    }

    @Override
    public Schema settings() {
        return SETTINGS;
    }

    @Override
    public Entries completed(Entries settings, Beside beside) {
        Optional<String> file = GenericSettings.of(settings).sshConfig();
        if (file.isPresent()) {
            LocalUser localUser = LocalUser.current(beside.environment());
            String configuredPath = file.get();
            Path path = configuredPath.startsWith("~/")
                    ? localUser.home().resolve(configuredPath.substring(2))
                    : beside.path(configuredPath);
            return new SshConfigDefaults(path, localUser).applyTo(settings);
        }
        Entries withPort = SshConfigDefaults.withDefault(settings, "port", Optional.of(Values.number(22)));
        return SshConfigDefaults.withDefault(withPort, "user", Optional.of(Values.text("root")));
    }

    @Override
    public boolean adopts() {
        return true;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) {
        if (!OpaqueValues.origins(List.of(site.settings().get("jump"))).isEmpty()) {
            return Optional
                    .empty(); // The jump host is not known yet, and a direct connection would go to the wrong place.
        }
        return GenericSettings.of(site.settings())
                .address()
                .map(address -> new Found(
                        address,
                        true,
                        Optional.of(new EndpointResolver(site).endpoint(address)),
                        Optional.empty(),
                        Entries.NONE));
    }

    @Override
    public Optional<Found> adopt(Site site, HostTag tag, String id) throws RemoteException, InterruptedException {
        Optional<Found> host = find(site, tag);
        Optional<String> address = host.map(Found::id);
        if (address.isPresent() && !address.get().equals(id)) {
            throw new ForeignHost("the topology sets its address to " + address.get());
        }
        if (host.flatMap(Found::endpoint).flatMap(Endpoint::via).isPresent()) {
            return host; // Reachability through a jump host is checked on the first connection.
        }
        int port = GenericSettings.of(site.settings()).portOrDefault();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(id, port), CONNECT_TIMEOUT_MILLIS);
        } catch (IOException e) {
            throw new RemoteException("cannot connect to " + id + " port " + port, false, e);
        }
        return host;
    }

    @Override
    public Optional<String> moveRestriction() {
        return Optional.empty();
    }

    @Override
    public Found create(Site site, HostTag tag) {
        return find(site, tag)
                .orElseThrow(() -> new UserError("Host " + tag.name() + " has no address. Add driver \"generic\" "
                        + "{ address = \"...\" } to " + tag.address() + "."));
    }

    @Override
    public void destroy(Site site, HostTag tag) {
        site.progress("The machine itself is left unchanged");
    }

    @Override
    public List<String> problems(Entries settings) {
        return AccessValidator.validate(settings);
    }

    /**
     * Validates SSH settings that already conform to {@link GenericSettings}. Reports each problem as a complete sentence and
     * performs no I/O.
     */
    private static final class AccessValidator {

        private static final Pattern FINGERPRINT = Pattern.compile("SHA256:[A-Za-z0-9+/]{43}=?");
        private static final Pattern KEY_LINE = Pattern.compile("(?:ssh|ecdsa)-[a-z0-9-]+ [A-Za-z0-9+/]+=*(?: .*)?");
        private static final Pattern DESTINATION = Pattern.compile("\\s*(?:[a-z]+://)?(?:(?<user>\\S+)@)?"
                + "(?:\\[(?<bracketed>[^]\\s]+)]|(?<host>[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*(?:%[\\w.-]+)?|[^\\s:@/]+))"
                + "(?::(?<port>\\d+))?/?\\s*");

        private final List<String> problems = new ArrayList<>();

        private AccessValidator() {}

        /** Returns the problems in the settings of a host and of each of its jump hosts. */
        static List<String> validate(Entries settings) {
            AccessValidator validator = new AccessValidator();
            validator.check(settings, "");
            List<Entries> jumps = GenericSettings.of(settings).jump();
            for (int index = 0; index < jumps.size(); index++) {
                Entries jump = jumps.get(index);
                String prefix = jumps.size() == 1 ? "jump: " : "jump " + (index + 1) + ": ";
                validator.checkJump(jump, prefix, index == 0);
                validator.check(jump, prefix);
            }
            return validator.problems;
        }

        private void check(Entries settings, String prefix) {
            GenericSettings access = GenericSettings.of(settings);
            access.address().flatMap(AccessValidator::validateAddress).ifPresent(text -> problems.add(prefix + text));
            List<String> trustSettings = List.of("host_key", "host_fingerprint", "known_hosts").stream()
                    .filter(key -> isSet(settings, key))
                    .toList();
            if (trustSettings.size() > 1) {
                problems.add(prefix
                        + "Only one of host_key, host_fingerprint and known_hosts may be set, but the block sets "
                        + String.join(" and ", trustSettings) + ".");
            }
            access.hostFingerprint()
                    .filter(text -> !FINGERPRINT.matcher(text).matches())
                    .ifPresent(text -> problems.add(prefix + "host_fingerprint \"" + text
                            + "\" is not a SHA256 fingerprint. Run `ssh-keygen -l -f FILE` to print one."));
            access.hostKey()
                    .filter(text -> !KEY_LINE.matcher(text).matches())
                    .ifPresent(text -> problems.add(
                            prefix + "host_key \"" + text + "\" is not a public key. Get it with `ssh-keyscan` or from"
                                    + " /etc/ssh/ssh_host_ed25519_key.pub on the host."));
            for (String secret : List.of("passphrase", "password", "sudo_password")) {
                if (settings.get(secret) instanceof Value.Text) {
                    problems.add(prefix + secret + " is in plain text. Use a variable with sensitive = true.");
                }
            }
            if (isSet(settings, "certificate") && !isSet(settings, "key") && prefix.isEmpty()) {
                problems.add(
                        "certificate is set without key. Set key to the private key that the certificate belongs to.");
            }
            access.port()
                    .filter(port -> port < 1 || port > 65535)
                    .ifPresent(port -> problems.add(prefix + "port " + port + " is not between 1 and 65535."));
        }

        /**
         * Returns the problem with an address, if any. For ssh or URL syntax with a user or port, suggests the equivalent
         * settings.
         */
        private static Optional<String> validateAddress(String address) {
            Matcher parts = DESTINATION.matcher(address);
            if (!parts.matches()) {
                return Optional.of("address \"" + address + "\" is not a host name or IP address.");
            }
            String host = parts.group("bracketed") == null ? parts.group("host") : parts.group("bracketed");
            // A bracketed IPv6 address is accepted because it resolves, and editing it would force replacement of the
            // host.
            if (address.equals(host) || address.equals("[" + host + "]")) {
                return Optional.empty();
            }
            return Optional.of("address \"" + address + "\" must be only a host name or IP address; write address = \""
                    + host + "\""
                    + (parts.group("port") == null ? "" : ", port = " + parts.group("port"))
                    + (parts.group("user") == null ? "" : ", user = \"" + parts.group("user") + "\"") + ".");
        }

        private void checkJump(Entries jump, String prefix, boolean isFirst) {
            boolean hasHost = isSet(jump, "host");
            if (hasHost == isSet(jump, "address")) {
                problems.add(prefix + (hasHost ? "host and address are both set" : "neither host nor address is set")
                        + ". Set host to another host of the topology, or address to any other machine.");
            } else if (hasHost && !isFirst) {
                problems.add(prefix
                        + "only the first jump block can set host, because a host of the topology has its own route.");
            }
        }
    }

    /**
     * Builds the {@link Endpoint} of a host from its settings, with its jump hosts in the order in which they are declared.
     * Performs no I/O.
     */
    private record EndpointResolver(Site site) {

        /** Returns the endpoint of the host at {@code address}. */
        Endpoint endpoint(String address) {
            GenericSettings settings = GenericSettings.of(site.settings());
            Endpoint host =
                    buildEndpoint(address, settings, settings.user().orElse("root"), credentials(site.settings()));
            return resolveJumps(settings, host).map(host::through).orElse(host);
        }

        /**
         * Returns the last jump host of the chain, if any. A jump host without its own user or credentials inherits the
         * user and keys of the target host.
         */
        private Optional<Jump> resolveJumps(GenericSettings settings, Endpoint host) {
            Optional<Jump> route = Optional.empty();
            for (Entries block : settings.jump()) {
                GenericSettings jump = GenericSettings.of(block);
                Optional<Jump> previous = route;
                route = jump.host()
                        .map(JumpHost::inTopology)
                        .or(() -> jump.address()
                                .map(address ->
                                        new Jump.Machine(address, jumpEndpoint(previous, block, address, host))))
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
            GenericSettings settings = GenericSettings.of(jump);
            Endpoint endpoint = buildEndpoint(address, settings, settings.user().orElse(host.user()), effective);
            return previous.map(endpoint::through).orElse(endpoint);
        }

        private Endpoint buildEndpoint(String address, GenericSettings settings, String user, Credentials credentials) {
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
            GenericSettings settings = GenericSettings.of(block);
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
            return GenericSettings.of(site.settings()).sshConfig().isPresent();
        }

        private HostTrust trust(GenericSettings settings) {
            Optional<HostTrust> key = settings.hostKey().map(HostTrust.PublicKey::new);
            Optional<HostTrust> fingerprint = settings.hostFingerprint().map(HostTrust.Fingerprint::new);
            return key.or(() -> fingerprint)
                    .orElseGet(() -> new HostTrust.KnownHosts(site.path(settings.knownHosts())));
        }
    }
}
