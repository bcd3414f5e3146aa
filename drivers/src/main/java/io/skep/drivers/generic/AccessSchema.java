package io.skep.drivers.generic;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;

/** Defines the settings of the generic driver: how to connect to a host and to its jump hosts over SSH. */
final class AccessSchema {
    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAG_ALIASES = """
            ip-address  address
            ssh-port    port
            ssh-user    user
            ssh-key     key
            """;

    private AccessSchema() {}

    /** Returns the schema of a host's driver block. */
    static Schema host() {
        List<Attribute> attributes = new ArrayList<>(List.of(
                Attribute.required("address", new Type.Text(), "Name or IP address, or an alias in ssh_config.")
                        .replacing(),
                optional("port", new Type.Number(true), "The SSH port. Default: 22."),
                optional("user", new Type.Text(), "The SSH user: root, or a user who may run sudo. Default: root.")));
        attributes.addAll(keyAttributes());
        attributes.addAll(List.of(
                optional(
                        "sudo_password",
                        new Type.Text(),
                        "The password for sudo, if it asks for one. Must be sensitive."),
                optional(
                        "legacy_algorithms",
                        new Type.Bool(),
                        "Whether SHA-1 and CBC are allowed, for very old machines. Default: false."),
                optional(
                        "ssh_config",
                        new Type.Text(),
                        "An OpenSSH configuration, such as ~/.ssh/config, for the settings that are not given here.")));
        return new Schema(attributes, List.of())
                .withBlock("jump", false, true, jump())
                .withAliases("generic-", MACHINE_FLAG_ALIASES);
    }

    private static Schema jump() {
        List<Attribute> attributes = new ArrayList<>(List.of(
                optional("host", new Type.Reference(Kinds.HOST), "A host of the topology to use as the jump host."),
                optional("address", new Type.Text(), "Name or IP address, as resolved by the previous jump host."),
                Attribute.defaulted("port", new Type.Number(true), Values.number(22), "The SSH port."),
                optional("user", new Type.Text(), "The SSH user on the jump host. Default: the host's user.")));
        attributes.addAll(keyAttributes());
        attributes.add(
                optional("legacy_algorithms", new Type.Bool(), "Whether SHA-1 and CBC are allowed. Default: false."));
        return new Schema(attributes, List.of());
    }

    private static List<Attribute> keyAttributes() {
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
                optional("passphrase", new Type.Text(), "Passphrase of the key file. Must be sensitive."),
                optional("certificate", new Type.Text(), "The key's OpenSSH certificate, such as id_ed25519-cert.pub."),
                optional("agent", new Type.Text(), "Socket of the SSH agent. Default: SSH_AUTH_SOCK."),
                optional(
                        "password",
                        new Type.Text(),
                        "The user's password, for hosts that do not accept keys. Must be sensitive."),
                optional("host_key", new Type.Text(), "The public host key, such as ssh-ed25519 AAAA..."),
                optional("host_fingerprint", new Type.Text(), "The host key's fingerprint, such as SHA256:..."),
                optional(
                        "known_hosts",
                        new Type.Text(),
                        "A file that lists the host key. Default: ~/.ssh/known_hosts, unless host_key or host_fingerprint is set."));
    }
}
