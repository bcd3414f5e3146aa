package io.skep.swarm.service.spec;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * The fields of {@code TaskTemplate.ContainerSpec}, which defines what runs in a task. Source: the {@code TaskSpec}
 * definition in Engine API 1.40 to 1.48.
 */
final class ContainerFields {

    private static final Type TEXT = new Type.Text();
    private static final Type INTEGER = new Type.Number(true);
    private static final Type BOOLEAN = new Type.Bool();
    private static final Type DURATION = new Type.Duration();
    private static final Type ORDERED_LIST = new Type.ListOf(TEXT, true);
    private static final Type UNORDERED_LIST = new Type.ListOf(TEXT, false);
    private static final Type MAP = new Type.MapOf(TEXT, false);
    private static final Type HOSTS = new Type.ListOf(
            new Type.Form("[^:\\s]+:\\S+", "a hostname and an IP address such as \"db:10.0.0.5\""), false);
    private static final Type ULIMITS =
            new Type.MapOf(new Type.Form("-?\\d{1,18}(:-?\\d{1,18})?", "a limit such as 1024 or \"1024:2048\""), false);
    private static final Value EMPTY_LIST = Values.texts(List.of());

    static final FieldTable TABLE = new FieldTable(List.of(
            field(
                    defaulted("command", ORDERED_LIST, EMPTY_LIST, "Overrides the image's ENTRYPOINT."),
                    "Command",
                    ScalarCodec.TEXTS),
            field(defaulted("args", ORDERED_LIST, EMPTY_LIST, "Overrides the image's CMD."), "Args", ScalarCodec.TEXTS),
            field(
                    defaulted("container_labels", MAP, Entries.NONE, "Labels of the containers."),
                    "Labels",
                    ScalarCodec.MAP),
            field(optional("user", TEXT, "The user that the container runs as."), "User", ScalarCodec.TEXT),
            field(
                    defaulted("groups", ORDERED_LIST, EMPTY_LIST, "Supplementary groups of the container's user."),
                    "Groups",
                    ScalarCodec.TEXTS),
            field(optional("workdir", TEXT, "The working directory."), "Dir", ScalarCodec.TEXT),
            field(optional("hostname", TEXT, "The container's hostname."), "Hostname", ScalarCodec.TEXT),
            field(
                    defaulted("hosts", HOSTS, EMPTY_LIST, "Extra entries for the container's /etc/hosts."),
                    "Hosts",
                    ListCodec.HOSTS),
            field(
                    optional(
                            "stop_grace_period",
                            DURATION,
                            "How long to wait after the stop signal before killing the container."),
                    "StopGracePeriod",
                    ScalarCodec.NANOS),
            field(
                    optional("stop_signal", TEXT, "The signal that stops the container. Default: SIGTERM."),
                    "StopSignal",
                    ScalarCodec.TEXT),
            field(optional("tty", BOOLEAN, "Whether to allocate a pseudo-TTY."), "TTY", ScalarCodec.BOOLEAN),
            field(optional("stdin", BOOLEAN, "Whether to keep standard input open."), "OpenStdin", ScalarCodec.BOOLEAN),
            field(
                    optional("init", BOOLEAN, "Whether to run an init process that reaps zombies."),
                    "Init",
                    ScalarCodec.OPTIONAL_BOOLEAN),
            field(
                    optional("read_only", BOOLEAN, "Whether the root file system is read-only."),
                    "ReadOnly",
                    ScalarCodec.BOOLEAN),
            field(
                    optional(
                            "isolation",
                            new Type.OneOf(List.of("default", "process", "hyperv")),
                            "The isolation technology on Windows."),
                    "Isolation",
                    ScalarCodec.TEXT),
            field(defaulted("sysctls", MAP, Entries.NONE, "Namespaced kernel parameters."), "Sysctls", ScalarCodec.MAP),
            field(
                    defaulted(
                                    "cap_add",
                                    UNORDERED_LIST,
                                    EMPTY_LIST,
                                    "Linux capabilities to add, such as CAP_NET_ADMIN.")
                            .since("1.41"),
                    "CapabilityAdd",
                    ScalarCodec.SORTED_TEXTS),
            field(
                    defaulted("cap_drop", UNORDERED_LIST, EMPTY_LIST, "Linux capabilities to drop.")
                            .since("1.41"),
                    "CapabilityDrop",
                    ScalarCodec.SORTED_TEXTS),
            field(
                    defaulted("ulimits", ULIMITS, Entries.NONE, "Resource limits, such as { nofile = \"1024:2048\" }.")
                            .since("1.41"),
                    "Ulimits",
                    ListCodec.ULIMITS),
            field(
                    optional("oom_score_adj", INTEGER, "The OOM score adjustment, from -1000 to 1000.")
                            .since("1.46"),
                    "OomScoreAdj",
                    ScalarCodec.NUMBER),
            field(
                    "dns",
                    defaulted("servers", ORDERED_LIST, EMPTY_LIST, "DNS servers."),
                    "DNSConfig/Nameservers",
                    ScalarCodec.ADDRESSES),
            field(
                    "dns",
                    defaulted("search", ORDERED_LIST, EMPTY_LIST, "DNS search domains."),
                    "DNSConfig/Search",
                    ScalarCodec.TEXTS),
            field(
                    "dns",
                    defaulted("options", ORDERED_LIST, EMPTY_LIST, "Options of resolv.conf(5)."),
                    "DNSConfig/Options",
                    ScalarCodec.TEXTS),
            field(
                    "health",
                    optional("start_interval", DURATION, "The time between checks during start_period.")
                            .since("1.44"),
                    "Healthcheck/StartInterval",
                    ScalarCodec.NANOS),
            field(
                    "privileges",
                    optional("no_new_privileges", BOOLEAN, "Whether processes are prevented from gaining privileges.")
                            .since("1.44"),
                    "Privileges/NoNewPrivileges",
                    ScalarCodec.BOOLEAN),
            field(
                    "privileges",
                    optional(
                                    "apparmor",
                                    new Type.OneOf(List.of("default", "disabled")),
                                    "Whether AppArmor confines the container.")
                            .since("1.44"),
                    "Privileges/AppArmor/Mode",
                    ScalarCodec.TEXT),
            field(
                    "privileges.seccomp",
                    optional("mode", new Type.OneOf(List.of("default", "unconfined", "custom")), "The seccomp mode.")
                            .since("1.44"),
                    "Privileges/Seccomp/Mode",
                    ScalarCodec.TEXT),
            field(
                    "privileges.seccomp",
                    optional("profile", TEXT, "The seccomp profile as JSON, if mode is custom.")
                            .since("1.44"),
                    "Privileges/Seccomp/Profile",
                    ScalarCodec.BASE64),
            field(
                    "privileges.credential_spec",
                    optional("file", TEXT, "A file in the engine's credential spec directory."),
                    "Privileges/CredentialSpec/File",
                    ScalarCodec.TEXT),
            field(
                    "privileges.credential_spec",
                    optional("registry", TEXT, "A value in the Windows registry."),
                    "Privileges/CredentialSpec/Registry",
                    ScalarCodec.TEXT),
            selinux(
                    optional("disable", BOOLEAN, "Whether to disable SELinux labeling."),
                    "Disable",
                    ScalarCodec.BOOLEAN),
            selinux(optional("user", TEXT, "The SELinux user."), "User", ScalarCodec.TEXT),
            selinux(optional("role", TEXT, "The SELinux role."), "Role", ScalarCodec.TEXT),
            selinux(optional("type", TEXT, "The SELinux type."), "Type", ScalarCodec.TEXT),
            selinux(optional("level", TEXT, "The SELinux level."), "Level", ScalarCodec.TEXT)));

    private ContainerFields() {}

    private static MappedField field(Attribute attribute, String pointer, FieldCodec codec) {
        return field("", attribute, pointer, codec);
    }

    private static MappedField field(String block, Attribute attribute, String pointer, FieldCodec codec) {
        return new MappedField(block, attribute, "/TaskTemplate/ContainerSpec/" + pointer, codec);
    }

    private static MappedField selinux(Attribute attribute, String pointer, ScalarCodec codec) {
        return field("privileges.selinux", attribute, "Privileges/SELinuxContext/" + pointer, codec);
    }
}
