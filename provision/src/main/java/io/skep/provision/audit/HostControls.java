package io.skep.provision.audit;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The controls in section 1 of the CIS benchmark: the configuration of the host. */
final class HostControls {

    static final List<CisControl> ALL = List.of(
            CisControl.of("1.1.1", "The data root is on a separate file system", HostControls::checkDataRoot),
            CisControl.of("1.1.2", "Only trusted users are in the docker group", HostControls::checkDockerGroup),
            auditdControl("1.1.3", "dockerd"),
            auditdControl("1.1.4", "/run/containerd"),
            auditdControl("1.1.5", "root"),
            auditdControl("1.1.6", "/etc/docker"),
            auditdControl("1.1.7", "docker.service"),
            auditdControl("1.1.8", "/run/containerd/containerd.sock"),
            auditdControl("1.1.9", "docker.socket"),
            auditdControl("1.1.10", "/etc/default/docker"),
            auditdControl("1.1.11", "/etc/docker/daemon.json"),
            auditdControl("1.1.12", "/etc/containerd/config.toml"),
            auditdControl("1.1.13", "/etc/sysconfig/docker"),
            auditdControl("1.1.14", "containerd"),
            auditdControl("1.1.15", "containerd-shim"),
            auditdControl("1.1.16", "containerd-shim-runc-v1"),
            auditdControl("1.1.17", "containerd-shim-runc-v2"),
            auditdControl("1.1.18", "runc"),
            CisControl.manual(
                    "1.2.1",
                    "The host's operating system is hardened",
                    "use the benchmark for the host's operating system"),
            CisControl.manual(
                    "1.2.2",
                    "The engine is up to date",
                    "run `skep plan` to compare the desired and running versions"));

    private static final Pattern WATCHED_PATH = Pattern.compile("(?:-w +|path=|dir=)(\\S+)");
    private static final Pattern EXCLUSION_RULE = Pattern.compile("^-[aA] +\\S*never");

    private HostControls() {}

    private static ControlResult checkDataRoot(AuditFacts facts) {
        Optional<String> root = facts.path("root");
        return root.isEmpty()
                ? ControlResult.notApplicable("the data root does not exist")
                : ControlResult.of(
                        facts.separateDataRoot(),
                        root.get()
                                + (facts.separateDataRoot()
                                        ? " is a separate file system"
                                        : " is not a separate file system"));
    }

    private static ControlResult checkDockerGroup(AuditFacts facts) {
        return facts.dockerGroupMembers().isEmpty()
                ? ControlResult.pass("the group has no members")
                : ControlResult.manual("these members have root-equivalent access: "
                        + ControlResult.abbreviate(facts.dockerGroupMembers()));
    }

    private static CisControl auditdControl(String number, String name) {
        String subject = name.equals("root") ? "the data root" : name;
        return CisControl.of(
                number,
                "An auditd rule monitors " + subject,
                facts -> facts.path(name)
                        .map(path -> isWatched(facts.auditRules(), path)
                                ? ControlResult.pass(path + " is monitored")
                                : ControlResult.fail("no rule monitors " + path))
                        .orElse(ControlResult.notApplicable("the path does not exist")));
    }

    /** Returns whether an auditd rule covers the path. A rule for a directory covers everything below it. */
    private static boolean isWatched(List<String> rules, String path) {
        return rules.stream()
                .filter(rule -> !EXCLUSION_RULE.matcher(rule).find())
                .flatMap(rule -> WATCHED_PATH.matcher(rule).results())
                .map(match -> match.group(1).replaceFirst("/$", ""))
                .anyMatch(watchedPath -> path.equals(watchedPath) || path.startsWith(watchedPath + "/"));
    }
}
