package io.skep.drivers.support;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.WHOLE;
import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How to connect over SSH to a machine that the driver does not create. The record reads either the
 * driver's block or one of its {@code jump} blocks. {@link #schema} describes the settings.
 */
public record SshSettings(
        Optional<String> address,
        Optional<String> host,
        Optional<Long> port,
        Optional<String> user,
        Optional<String> key,
        List<String> extraKeys,
        Optional<Boolean> identitiesOnly,
        Optional<String> certificate,
        Optional<String> agent,
        Optional<String> hostKey,
        Optional<String> hostFingerprint,
        @Default("~/.ssh/known_hosts") String knownHosts,
        boolean legacyAlgorithms,
        Optional<String> sshConfig,
        List<Entries> jump) {
    // Without a schema, because a host and a jump block each lack some of the fields.
    private static final SpecReader<SshSettings> READER = SpecReader.of(SshSettings.class);

    public static SshSettings of(Entries settings) {
        return READER.readKnownParts(settings);
    }

    public int portOrDefault() {
        return port.orElse(22L).intValue();
    }

    /**
     * Returns the schema of a driver block: the attributes in {@code first}, then the SSH login
     * settings, then the attributes in {@code last}.
     */
    public static Schema schema(List<Attribute> first, List<Attribute> last) {
        List<Attribute> attributes = new ArrayList<>(first);
        attributes.addAll(List.of(
                optional("port", WHOLE, "The SSH port. Default: 22."),
                optional("user", TEXT, "The SSH user: root, or a user who may run sudo. Default: root.")));
        attributes.addAll(keyAttributes());
        attributes.addAll(List.of(
                optional("sudo_password", TEXT, "The password for sudo, if it asks for one. Must be sensitive."),
                optional(
                        "legacy_algorithms",
                        BOOL,
                        "Whether SHA-1 and CBC are allowed, for very old machines. Default: false.")));
        attributes.addAll(last);
        return new Schema(attributes, List.of()).withBlock("jump", false, true, jumpSchema());
    }

    private static Schema jumpSchema() {
        List<Attribute> attributes = new ArrayList<>(List.of(
                optional("host", new Type.Reference(Kinds.HOST), "A host of the topology to use as the jump host."),
                optional("address", TEXT, "Name or IP address, as resolved by the previous jump host."),
                defaulted("port", WHOLE, Values.number(22), "The SSH port."),
                optional("user", TEXT, "The SSH user on the jump host. Default: the host's user.")));
        attributes.addAll(keyAttributes());
        attributes.add(optional("legacy_algorithms", BOOL, "Whether SHA-1 and CBC are allowed. Default: false."));
        return new Schema(attributes, List.of());
    }

    private static List<Attribute> keyAttributes() {
        return List.of(
                optional("key", TEXT, "Private key file. Default: the SSH agent's keys, then ~/.ssh/id_*."),
                optional("extra_keys", new Type.ListOf(TEXT, true), "More private key files, offered after key."),
                optional(
                        "identities_only",
                        BOOL,
                        "Whether the agent's other keys are withheld when key is set. Default: true, or false with ssh_config."),
                optional("passphrase", TEXT, "Passphrase of the key file. Must be sensitive."),
                optional("certificate", TEXT, "The key's OpenSSH certificate, such as id_ed25519-cert.pub."),
                optional("agent", TEXT, "Socket of the SSH agent. Default: SSH_AUTH_SOCK."),
                optional(
                        "password", TEXT, "The user's password, for hosts that do not accept keys. Must be sensitive."),
                optional("host_key", TEXT, "The public host key, such as ssh-ed25519 AAAA..."),
                optional("host_fingerprint", TEXT, "The host key's fingerprint, such as SHA256:..."),
                optional(
                        "known_hosts",
                        TEXT,
                        "A file that lists the host key. Default: ~/.ssh/known_hosts, unless host_key or host_fingerprint is set."));
    }
}
