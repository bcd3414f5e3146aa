package io.skep.drivers.generic;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;

/** What may be written about how a machine is reached: the host itself, and what it is reached through. */
final class AccessSchema {
    /** Docker Machine's flags, and the settings they stand for. */
    private static final String FLAGS = """
            ip-address  address
            ssh-port    port
            ssh-user    user
            ssh-key     key
            """;

    private AccessSchema() {}

    /** The settings of a host. */
    static Schema host() {
        List<Attribute> attributes = new ArrayList<>(List.of(
                Attribute.required(
                                "address", new Type.Text(), "Name or IP address, or with ssh_config its alias there.")
                        .replacing(),
                optional("port", new Type.Number(true), "TCP port of its SSH server; 22 where nothing says another."),
                optional("user", new Type.Text(), "Whom to log in as; root or a sudoer. Default: root.")));
        attributes.addAll(keys());
        attributes.addAll(List.of(
                optional(
                        "sudo_password",
                        new Type.Text(),
                        "What sudo is told where it asks for a password; a sensitive variable."),
                optional(
                        "legacy_algorithms",
                        new Type.Bool(),
                        "Whether SHA-1 and CBC are allowed, for very old machines. Default: false."),
                optional(
                        "ssh_config",
                        new Type.Text(),
                        "A file such as ~/.ssh/config that tells what is not written here.")));
        return new Schema(attributes, List.of())
                .withBlock("jump", false, true, jump())
                .withAliases("generic-", FLAGS);
    }

    private static Schema jump() {
        List<Attribute> attributes = new ArrayList<>(List.of(
                optional("host", new Type.Reference("host"), "Another host of the topology, reached in its own way."),
                optional("address", new Type.Text(), "Name or IP address, as the jump before it knows it."),
                Attribute.defaulted("port", new Type.Number(true), Values.number(22), "TCP port of its SSH server."),
                optional("user", new Type.Text(), "Whom to log in as; the host's user where it is not written.")));
        attributes.addAll(keys());
        attributes.add(
                optional("legacy_algorithms", new Type.Bool(), "Whether SHA-1 and CBC are allowed. Default: false."));
        return new Schema(attributes, List.of());
    }

    private static List<Attribute> keys() {
        return List.of(
                optional("key", new Type.Text(), "Private key file. Default: the SSH agent's keys, then ~/.ssh/id_*."),
                optional(
                        "extra_keys",
                        new Type.ListOf(new Type.Text(), true),
                        "More private key files, offered after key."),
                optional(
                        "identities_only",
                        new Type.Bool(),
                        "Whether the agent's other keys are withheld when key is set. Default: true, or false with ssh_config."),
                optional("passphrase", new Type.Text(), "Passphrase of the key file; a sensitive variable."),
                optional("certificate", new Type.Text(), "OpenSSH certificate of the key, id_ed25519-cert.pub."),
                optional("agent", new Type.Text(), "Socket of the SSH agent. Default: SSH_AUTH_SOCK."),
                optional(
                        "password",
                        new Type.Text(),
                        "The user's password, where keys are not taken; a sensitive variable."),
                optional("host_key", new Type.Text(), "Its public host key, as a line ssh-ed25519 AAAA..."),
                optional("host_fingerprint", new Type.Text(), "Fingerprint of its host key, SHA256:..."),
                optional(
                        "known_hosts",
                        new Type.Text(),
                        "File that lists its host key; ~/.ssh/known_hosts where nothing is said about the key."));
    }
}
