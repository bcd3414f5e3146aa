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
 * The fields of {@code TaskTemplate.ContainerSpec}: what runs in a task. Source: the Engine API's documents of 1.40 to
 * 1.48, definition {@code TaskSpec}.
 */
final class ContainerFields {

    private static final Type TEXT = new Type.Text();
    private static final Type WHOLE = new Type.Number(true);
    private static final Type TRUTH = new Type.Bool();
    private static final Type TIME = new Type.Duration();
    private static final Type ORDERED = new Type.ListOf(TEXT, true);
    private static final Type NAMES = new Type.ListOf(TEXT, false);
    private static final Type MAP = new Type.MapOf(TEXT, false);
    private static final Type HOSTS =
            new Type.ListOf(new Type.Form("[^:\\s]+:\\S+", "a name and an address such as \"db:10.0.0.5\""), false);
    private static final Type ULIMITS =
            new Type.MapOf(new Type.Form("-?\\d{1,18}(:-?\\d{1,18})?", "a limit such as 1024 or \"1024:2048\""), false);
    private static final Value NONE = Values.texts(List.of());

    static final FieldTable TABLE = new FieldTable(List.of(
            row(defaulted("command", ORDERED, NONE, "Overrides the image's ENTRYPOINT."), "Command", ScalarCodec.TEXTS),
            row(defaulted("args", ORDERED, NONE, "Overrides the image's CMD."), "Args", ScalarCodec.TEXTS),
            row(defaulted("container_labels", MAP, Entries.NONE, "Labels of the containers."), "Labels", ScalarCodec.MAP),
            row(optional("user", TEXT, "The user that the container runs as."), "User", ScalarCodec.TEXT),
            row(defaulted("groups", ORDERED, NONE, "Supplementary groups of that user."), "Groups", ScalarCodec.TEXTS),
            row(optional("workdir", TEXT, "The working directory."), "Dir", ScalarCodec.TEXT),
            row(optional("hostname", TEXT, "The container's hostname."), "Hostname", ScalarCodec.TEXT),
            row(
                    defaulted("hosts", HOSTS, NONE, "Extra entries for the container's /etc/hosts."),
                    "Hosts",
                    ListCodec.HOSTS),
            row(
                    optional(
                            "stop_grace_period",
                            TIME,
                            "How long to wait after the stop signal before killing the container."),
                    "StopGracePeriod",
                    ScalarCodec.NANOS),
            row(
                    optional("stop_signal", TEXT, "The signal that stops the container. Default: SIGTERM."),
                    "StopSignal",
                    ScalarCodec.TEXT),
            row(optional("tty", TRUTH, "Whether to allocate a terminal."), "TTY", ScalarCodec.TRUTH),
            row(optional("stdin", TRUTH, "Whether to keep standard input open."), "OpenStdin", ScalarCodec.TRUTH),
            row(optional("init", TRUTH, "Whether to run an init process that reaps zombies."), "Init", ScalarCodec.CHOICE),
            row(optional("read_only", TRUTH, "Whether the root file system is read-only."), "ReadOnly", ScalarCodec.TRUTH),
            row(
                    optional(
                            "isolation",
                            new Type.OneOf(List.of("default", "process", "hyperv")),
                            "The isolation technology on Windows."),
                    "Isolation",
                    ScalarCodec.TEXT),
            row(defaulted("sysctls", MAP, Entries.NONE, "Namespaced kernel parameters."), "Sysctls", ScalarCodec.MAP),
            row(
                    defaulted("cap_add", NAMES, NONE, "Linux capabilities to add, such as CAP_NET_ADMIN.")
                            .since("1.41"),
                    "CapabilityAdd",
                    ScalarCodec.NAMES),
            row(
                    defaulted("cap_drop", NAMES, NONE, "Linux capabilities to drop.")
                            .since("1.41"),
                    "CapabilityDrop",
                    ScalarCodec.NAMES),
            row(
                    defaulted("ulimits", ULIMITS, Entries.NONE, "Resource limits, such as { nofile = \"1024:2048\" }.")
                            .since("1.41"),
                    "Ulimits",
                    ListCodec.ULIMITS),
            row(
                    optional("oom_score_adj", WHOLE, "The OOM score adjustment, from -1000 to 1000.")
                            .since("1.46"),
                    "OomScoreAdj",
                    ScalarCodec.NUMBER),
            row("dns", defaulted("servers", ORDERED, NONE, "DNS servers."), "DNSConfig/Nameservers", ScalarCodec.TEXTS),
            row("dns", defaulted("search", ORDERED, NONE, "DNS search domains."), "DNSConfig/Search", ScalarCodec.TEXTS),
            row(
                    "dns",
                    defaulted("options", ORDERED, NONE, "Options of resolv.conf(5)."),
                    "DNSConfig/Options",
                    ScalarCodec.TEXTS),
            row(
                    "health",
                    optional("start_interval", TIME, "The time between checks during start_period.")
                            .since("1.44"),
                    "Healthcheck/StartInterval",
                    ScalarCodec.NANOS),
            row(
                    "privileges",
                    optional("no_new_privileges", TRUTH, "Whether processes are prevented from gaining privileges.")
                            .since("1.44"),
                    "Privileges/NoNewPrivileges",
                    ScalarCodec.TRUTH),
            row(
                    "privileges",
                    optional(
                                    "apparmor",
                                    new Type.OneOf(List.of("default", "disabled")),
                                    "Whether AppArmor confines the container.")
                            .since("1.44"),
                    "Privileges/AppArmor/Mode",
                    ScalarCodec.TEXT),
            row(
                    "privileges.seccomp",
                    optional("mode", new Type.OneOf(List.of("default", "unconfined", "custom")), "The seccomp mode.")
                            .since("1.44"),
                    "Privileges/Seccomp/Mode",
                    ScalarCodec.TEXT),
            row(
                    "privileges.seccomp",
                    optional("profile", TEXT, "The seccomp profile for the mode custom, as JSON.")
                            .since("1.44"),
                    "Privileges/Seccomp/Profile",
                    ScalarCodec.BASE64),
            row(
                    "privileges.credential_spec",
                    optional("file", TEXT, "A file in the engine's credential spec directory."),
                    "Privileges/CredentialSpec/File",
                    ScalarCodec.TEXT),
            row(
                    "privileges.credential_spec",
                    optional("registry", TEXT, "A value in the Windows registry."),
                    "Privileges/CredentialSpec/Registry",
                    ScalarCodec.TEXT),
            selinux(optional("disable", TRUTH, "Whether to disable SELinux labeling."), "Disable", ScalarCodec.TRUTH),
            selinux(optional("user", TEXT, "The SELinux user."), "User", ScalarCodec.TEXT),
            selinux(optional("role", TEXT, "The SELinux role."), "Role", ScalarCodec.TEXT),
            selinux(optional("type", TEXT, "The SELinux type."), "Type", ScalarCodec.TEXT),
            selinux(optional("level", TEXT, "The SELinux level."), "Level", ScalarCodec.TEXT)));

    private ContainerFields() {}

    private static MappedField row(Attribute attribute, String place, FieldCodec shape) {
        return row("", attribute, place, shape);
    }

    private static MappedField row(String block, Attribute attribute, String place, FieldCodec shape) {
        return new MappedField(block, attribute, "/TaskTemplate/ContainerSpec/" + place, shape);
    }

    private static MappedField selinux(Attribute attribute, String place, ScalarCodec shape) {
        return row("privileges.selinux", attribute, "Privileges/SELinuxContext/" + place, shape);
    }
}
