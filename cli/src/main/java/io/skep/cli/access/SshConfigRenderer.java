package io.skep.cli.access;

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
 * @param knownHosts the file that {@link #keys} is written to
 * @param file the file that {@link #config} is written to
 */
public record SshConfigRenderer(
        SortedMap<String, Endpoint> endpoints, Map<String, String> names, Path knownHosts, Path file) {

    private static final String LEGACY = """
              HostKeyAlgorithms +ssh-rsa
              PubkeyAcceptedAlgorithms +ssh-rsa
              KexAlgorithms +diffie-hellman-group14-sha1,diffie-hellman-group1-sha1
              Ciphers +aes256-cbc,aes128-cbc,3des-cbc
              MACs +hmac-sha1
            """;

    /** Returns the configuration, which is empty if there are no hosts. */
    public String config() {
        StringBuilder text = new StringBuilder();
        endpoints.forEach((name, endpoint) -> section(text, SshSyntax.alias(name), endpoint));
        return text.toString();
    }

    /** Returns the host keys in known_hosts format. */
    public String keys() {
        StringBuilder text = new StringBuilder();
        endpoints.values().forEach(endpoint -> key(text, endpoint));
        return text.toString();
    }

    private void section(StringBuilder text, String name, Endpoint endpoint) {
        text.append("Host ").append(name).append('\n');
        line(text, "HostName", SshSyntax.word(SshSyntax.withoutTokens(endpoint.address())));
        line(text, "Port", Integer.toString(endpoint.port()));
        line(text, "User", SshSyntax.word(endpoint.user()));
        credentials(text, endpoint.credentials());
        jump(name, endpoint).ifPresent(jump -> proxy(text, jump));
        switch (endpoint.trust()) {
            case HostTrust.PublicKey _ -> line(text, "UserKnownHostsFile", SshSyntax.path(knownHosts));
            case HostTrust.KnownHosts(Path known) -> line(text, "UserKnownHostsFile", SshSyntax.path(known));
            case HostTrust.Fingerprint _ -> {}
        }
        text.append(endpoint.legacyAlgorithms() ? LEGACY : "").append('\n');
        if (endpoint.via().orElse(null) instanceof Jump.Machine(String _, Endpoint before)) {
            section(text, name + ".jump", before);
        }
    }

    /**
     * Appends the jump host. Uses ProxyCommand if the configuration's path needs quoting, because for ProxyJump, ssh
     * passes that path to a shell unquoted.
     */
    private void proxy(StringBuilder text, String jump) {
        String path = Command.quoted(List.of(file.toString()));
        if (path.equals(file.toString()) && !path.contains("%")) {
            line(text, "ProxyJump", jump);
        } else {
            line(text, "ProxyCommand", "ssh -F " + SshSyntax.withoutTokens(path) + " -W '[%h]:%p' " + jump);
        }
    }

    private static void credentials(StringBuilder text, Credentials credentials) {
        credentials.keys().forEach(key -> line(text, "IdentityFile", SshSyntax.path(key)));
        if (!credentials.keys().isEmpty() && credentials.fallback() == Credentials.Fallback.NONE) {
            line(text, "IdentitiesOnly", "yes");
        }
        credentials.certificate().ifPresent(file -> line(text, "CertificateFile", SshSyntax.path(file)));
        credentials.agent().ifPresent(socket -> line(text, "IdentityAgent", SshSyntax.path(socket)));
    }

    /**
     * Returns the alias of the jump host, if any. A jump host that is not in the topology gets its own section, after
     * that of the host that uses it.
     */
    private Optional<String> jump(String name, Endpoint endpoint) {
        return endpoint.via().map(jump -> switch (jump) {
            case Jump.Machine _ -> name + ".jump";
            case Jump.OfTopology(String host) -> SshSyntax.alias(names.getOrDefault(host, host));
        });
    }

    private static void key(StringBuilder text, Endpoint endpoint) {
        if (endpoint.trust() instanceof HostTrust.PublicKey(String line)) {
            text.append(SshSyntax.oneLine(knownAs(endpoint) + ' ' + line.strip().replace('\t', ' ')))
                    .append('\n');
        }
        if (endpoint.via().orElse(null) instanceof Jump.Machine(String _, Endpoint before)) {
            key(text, before);
        }
    }

    private static void line(StringBuilder text, String word, String value) {
        text.append("  ").append(word).append(' ').append(value).append('\n');
    }

    private static String knownAs(Endpoint endpoint) {
        return endpoint.port() == 22 ? endpoint.address() : "[" + endpoint.address() + "]:" + endpoint.port();
    }
}
