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
 * An OpenSSH configuration that reaches hosts as skep does, and the host keys that skep knows in the format of known_hosts. Passwords are not
 * in it: ssh asks the person. Pure.
 *
 * @param endpoints of the hosts, by name
 * @param names of the hosts by address, for ways that lead through them
 * @param knownHosts where {@link #keys} will stand
 * @param file where {@link #config} is written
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

    /** The configuration; empty where there is no host. */
    public String config() {
        StringBuilder text = new StringBuilder();
        endpoints.forEach((name, endpoint) -> section(text, SshSyntax.alias(name), endpoint));
        return text.toString();
    }

    /** The host keys. */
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

    /** For ProxyJump, ssh passes the path of its configuration to a shell without quoting it. */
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

    /** A jump that is no host of the topology has a section of its own, behind that of the host it belongs to. */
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
