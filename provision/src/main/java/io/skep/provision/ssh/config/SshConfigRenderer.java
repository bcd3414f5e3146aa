package io.skep.provision.ssh.config;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Renders an OpenSSH configuration that connects to hosts the way skep does, and the known host keys in known_hosts
 * format. Passwords are omitted, so ssh prompts for them. Has no side effects.
 *
 * @param endpoints the SSH endpoints by host name
 * @param names the host names by resource address, for resolving jump hosts
 * @param knownHosts the file that {@link #renderKnownHosts} is written to
 * @param file the file that {@link #renderConfig} is written to
 */
public record SshConfigRenderer(
        SortedMap<String, Endpoint> endpoints, Map<String, String> names, Path knownHosts, Path file) {

    private static final String LEGACY_ALGORITHMS = """
              HostKeyAlgorithms +ssh-rsa
              PubkeyAcceptedAlgorithms +ssh-rsa
              KexAlgorithms +diffie-hellman-group14-sha1,diffie-hellman-group1-sha1
              Ciphers +aes256-cbc,aes128-cbc,3des-cbc
              MACs +hmac-sha1
            """;

    /** Returns the configuration, which is empty if there are not hosts. */
    public String renderConfig() {
        StringBuilder text = new StringBuilder();
        endpoints.forEach((name, endpoint) -> appendSection(text, SshSyntax.alias(name), endpoint));
        return text.toString();
    }

    /** Returns the host keys in known_hosts format. */
    public String renderKnownHosts() {
        StringBuilder text = new StringBuilder();
        endpoints.values().forEach(endpoint -> appendHostKey(text, endpoint));
        return text.toString();
    }

    private void appendSection(StringBuilder text, String name, Endpoint endpoint) {
        text.append("Host ").append(name).append('\n');
        appendOption(text, "HostName", SshSyntax.quoteIfNeeded(SshSyntax.escapeTokens(endpoint.address())));
        appendOption(text, "Port", Integer.toString(endpoint.port()));
        appendOption(text, "User", SshSyntax.quoteIfNeeded(endpoint.user()));
        appendCredentials(text, endpoint.credentials());
        jumpAlias(name, endpoint).ifPresent(jump -> appendProxy(text, jump));
        switch (endpoint.trust()) {
            case HostTrust.PublicKey _, HostTrust.EitherKey _ ->
                appendOption(text, "UserKnownHostsFile", SshSyntax.path(knownHosts));
            case HostTrust.KnownHosts(Path known) -> appendOption(text, "UserKnownHostsFile", SshSyntax.path(known));
            case HostTrust.Fingerprint _ -> {}
        }
        text.append(endpoint.legacyAlgorithms() ? LEGACY_ALGORITHMS : "").append('\n');
        if (endpoint.via().orElse(null) instanceof Jump.Machine(String _, Endpoint jumpEndpoint)) {
            appendSection(text, name + ".jump", jumpEndpoint);
        }
    }

    /**
     * Appends the jump host. Uses ProxyCommand if the configuration's path needs quoting, because for ProxyJump, ssh
     * passes that path to a shell unquoted.
     */
    private void appendProxy(StringBuilder text, String jump) {
        String path = Command.quote(file.toString());
        if (path.equals(file.toString()) && !path.contains("%")) {
            appendOption(text, "ProxyJump", jump);
        } else {
            appendOption(text, "ProxyCommand", "ssh -F " + SshSyntax.escapeTokens(path) + " -W '[%h]:%p' " + jump);
        }
    }

    private static void appendCredentials(StringBuilder text, Credentials credentials) {
        credentials.keys().forEach(key -> appendOption(text, "IdentityFile", SshSyntax.path(key)));
        if (!credentials.keys().isEmpty() && credentials.fallback() == Credentials.Fallback.NONE) {
            appendOption(text, "IdentitiesOnly", "yes");
        }
        credentials.certificate().ifPresent(file -> appendOption(text, "CertificateFile", SshSyntax.path(file)));
        credentials.agent().ifPresent(socket -> appendOption(text, "IdentityAgent", SshSyntax.path(socket)));
    }

    /**
     * Returns the alias of the jump host, if any. A jump host that is not in the topology gets its own section, after
     * that of the host that uses it.
     */
    private Optional<String> jumpAlias(String name, Endpoint endpoint) {
        return endpoint.via().map(jump -> switch (jump) {
            case Jump.Machine _ -> name + ".jump";
            case Jump.OfTopology(String host) -> SshSyntax.alias(names.getOrDefault(host, host));
        });
    }

    private static void appendHostKey(StringBuilder text, Endpoint endpoint) {
        List<String> lines = switch (endpoint.trust()) {
            case HostTrust.PublicKey(String line) -> List.of(line);
            case HostTrust.EitherKey(String current, String next) -> List.of(current, next);
            case HostTrust.KnownHosts _, HostTrust.Fingerprint _ -> List.of();
        };
        for (String line : lines) {
            text.append(SshSyntax.requireSingleLine(
                            knownHostsName(endpoint) + ' ' + line.strip().replace('\t', ' ')))
                    .append('\n');
        }
        if (endpoint.via().orElse(null) instanceof Jump.Machine(String _, Endpoint jumpEndpoint)) {
            appendHostKey(text, jumpEndpoint);
        }
    }

    private static void appendOption(StringBuilder text, String keyword, String value) {
        text.append("  ").append(keyword).append(' ').append(value).append('\n');
    }

    private static String knownHostsName(Endpoint endpoint) {
        return endpoint.port() == 22 ? endpoint.address() : "[" + endpoint.address() + "]:" + endpoint.port();
    }
}
