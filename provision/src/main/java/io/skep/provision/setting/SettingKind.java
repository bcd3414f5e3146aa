package io.skep.provision.setting;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of host setting and their fields, in the order in which a host gets them. */
public enum SettingKind {
    PACKAGE("packages"),
    RESTIC("restic"),
    USER("users"),
    SYSCTL("services"),
    SWAP("storage"),
    MOUNT("storage"),
    DIRECTORY("files"),
    FILE("files"),
    UNIT("services"),
    COMMAND("services");

    static final String HOSTS = "hosts";
    static final String CONTENT = "content";
    static final String CONTENT_BASE64 = "content_base64";
    static final String ENVIRONMENT = "environment";

    /** False if the host deviates in a way that no other field shows, such as a mount that is not mounted. */
    static final String IN_EFFECT = "in_effect";

    /** In a step's spec, the fields that {@code ignore_changes} leaves as they are on the host. */
    static final String KEPT = "kept";

    private final String script;

    SettingKind(String script) {
        this.script = script;
    }

    /** Returns the kind of the resource, if it is a host setting. */
    public static Optional<SettingKind> of(Address address) {
        return Stream.of(values()).filter(kind -> address.is(kind.keyword())).findFirst();
    }

    public String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of the script that defines this kind's functions. */
    String script() {
        return script;
    }

    boolean reportsEffect() {
        return this == SYSCTL || this == SWAP || this == MOUNT || this == COMMAND || this == RESTIC;
    }

    /** Returns whether a change can take minutes. Such a kind has no sensitive field. */
    boolean runsDetached() {
        return this == PACKAGE || this == SWAP || this == MOUNT;
    }

    Schema schema() {
        Type text = new Type.Text();
        Type flag = new Type.Bool();
        Type set = new Type.ListOf(text, false);
        Type words = new Type.ListOf(text, true);
        Attribute owner = optional("owner", text, "A user's name or ID. Default: unchanged, or root.");
        Attribute group = optional("group", text, "A group's name or ID. Default: unchanged, or root.");
        Attribute batch =
                optional("batch", new Type.Number(true), "How many running hosts change at a time. Default: 1.");
        Schema own = switch (this) {
            case PACKAGE ->
                Schema.of(required("names", set, "The packages to install. An installed one is not upgraded."))
                        .withBlock(
                                "repository",
                                false,
                                false,
                                Schema.of(
                                        required("url", text, "The base URL of a repository to add first."),
                                        optional("key", text, "The public key that signs it, as text."),
                                        optional("trusted", flag, "Use the repository without a key. Default: false."),
                                        optional(
                                                "suite",
                                                text,
                                                "For apt. Default: the host's release, such as \"trixie\"."),
                                        optional("components", set, "For apt. Default: [\"main\"]."),
                                        optional(
                                                "key_name",
                                                text,
                                                "For apk, the file name under which the key signs.")));
            case RESTIC ->
                Schema.of(
                                optional(
                                        HOSTS,
                                        new Type.ListOf(new Type.Reference(Kinds.HOST), false),
                                        "Hosts, selected as for other settings. Default: the managers and the hosts of backed-up volumes that no other restic block lists."),
                                batch)
                        .withBlock("archive", true, false, EngineSource.FILE_SCHEMA);
            case USER ->
                Schema.of(
                        optional("name", text, "The login name. Default: the for_each key, or the block's label.")
                                .replacing(),
                        optional("keys", set, "Public SSH keys, each one or more lines of authorized_keys."),
                        defaulted("sudo", flag, Values.bool(false), "Whether to allow sudo without a password."),
                        optional("groups", set, "Supplementary groups. Other memberships stay."),
                        optional("shell", text, "The login shell. Default: unchanged, or Bash if the host has it."),
                        optional(
                                "uid", new Type.Number(true), "The ID of a new account. An existing one must have it."),
                        optional("system", flag, "Whether a new account is a system account, without a login shell."));
            case SYSCTL ->
                Schema.of(required("values", new Type.MapOf(text, false), "Kernel parameters, set now and at boot."));
            case SWAP ->
                Schema.of(
                        defaulted("path", text, Values.text("/swapfile"), "The swap file.")
                                .replacing(),
                        required("size", new Type.Size(), "Its size, in whole MiB."));
            case MOUNT ->
                Schema.of(
                        required("path", text, "The mount point. It must be empty or missing.")
                                .replacing(),
                        required(
                                "device",
                                text,
                                "A device, \"UUID=...\", \"LABEL=...\" or a share such as \"10.0.0.5:/srv\"."),
                        defaulted("type", text, Values.text("ext4"), "The type of file system."),
                        defaulted("options", text, Values.text("defaults"), "Mount options, separated by commas."),
                        optional("format", flag, "Whether to format a blank device, once. Default: true."));
            case DIRECTORY ->
                Schema.of(
                        required("path", text, "The directory. Missing parents are created.")
                                .replacing(),
                        owner,
                        group,
                        optional("mode", text, "Octal permissions. Default: unchanged, or \"0755\"."));
            case FILE ->
                Schema.of(
                        required("path", text, "The file. Missing parents are created.")
                                .replacing(),
                        optional(CONTENT, text, "The content as text. It may be sensitive."),
                        optional(CONTENT_BASE64, text, "Binary content, as from filebase64. It may be sensitive."),
                        owner,
                        group,
                        optional(
                                "mode",
                                text,
                                "Octal permissions. Default: unchanged, or \"0644\"; \"0600\" for sensitive content."),
                        optional(
                                "validate",
                                words,
                                "A command that must accept the new content first. %s is its path."));
            case UNIT ->
                Schema.of(
                        optional(
                                        "name",
                                        text,
                                        "The unit, such as \"backup.timer\". Default: the for_each key or label, as a service.")
                                .replacing(),
                        optional(
                                CONTENT,
                                text,
                                "The unit file, or the init script without systemd. Default: the installed one."),
                        defaulted("enabled", flag, Values.bool(true), "Whether it starts at boot."),
                        defaulted(
                                "running",
                                flag,
                                Values.bool(true),
                                "Whether it runs now. Ignored for a oneshot service."));
            case COMMAND ->
                Schema.of(
                        required(
                                "check",
                                words,
                                "A read-only command that succeeds once the work is done. Every refresh runs it."),
                        required("run", words, "The command to run as root while the check fails."),
                        optional(
                                ENVIRONMENT, new Type.MapOf(text, false), "Variables for both. They may be sensitive."),
                        optional("timeout", new Type.Duration(), "How long the command may run. Default: \"5m\"."));
        };
        if (this == RESTIC) {
            return own;
        }
        return own.withAttributes(List.of(
                optional(
                        HOSTS,
                        new Type.ListOf(new Type.Reference(Kinds.HOST), false),
                        "Addresses of hosts or modules, \"role=ROLE\" and \"label=KEY=VALUE\". A host needs one match. Default: all."),
                optional(
                        "before_engine",
                        flag,
                        "Whether to come before the host's engine, or after it. Default: " + precedesEngine() + "."),
                batch,
                optional("reload", set, "Units to reload after a change."),
                optional(
                        "restart",
                        set,
                        "Units to restart after a change. For \"docker.service\", the node is drained first."),
                optional(
                        "reboot",
                        flag,
                        "Whether to reboot after a change, with the node drained first. Default: false.")));
    }

    /** Returns whether the kind comes before the engine by default. */
    boolean precedesEngine() {
        return this != UNIT && this != COMMAND;
    }
}
