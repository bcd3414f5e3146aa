package io.skep.provision.audit;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The controls in section 1 of the CIS benchmark: the configuration of the host. */
final class HostControls {

    static final List<CisControl> ALL = List.of(
            CisControl.of("1.1.1", "The data root is on a separate file system", HostControls::apart),
            CisControl.of("1.1.2", "Only trusted users are in the docker group", HostControls::trusted),
            audited("1.1.3", "dockerd"),
            audited("1.1.4", "/run/containerd"),
            audited("1.1.5", "root"),
            audited("1.1.6", "/etc/docker"),
            audited("1.1.7", "docker.service"),
            audited("1.1.8", "/run/containerd/containerd.sock"),
            audited("1.1.9", "docker.socket"),
            audited("1.1.10", "/etc/default/docker"),
            audited("1.1.11", "/etc/docker/daemon.json"),
            audited("1.1.12", "/etc/containerd/config.toml"),
            audited("1.1.13", "/etc/sysconfig/docker"),
            audited("1.1.14", "containerd"),
            audited("1.1.15", "containerd-shim"),
            audited("1.1.16", "containerd-shim-runc-v1"),
            audited("1.1.17", "containerd-shim-runc-v2"),
            audited("1.1.18", "runc"),
            CisControl.byHand("1.2.1", "The host's operating system is hardened", "use the benchmark for the host's operating system"),
            CisControl.byHand("1.2.2", "The engine is up to date", "run `skep plan` to compare the desired and running versions"));

    private static final Pattern WATCHED = Pattern.compile("(?:-w +|path=|dir=)(\\S+)");
    private static final Pattern LEFT_OUT = Pattern.compile("^-[aA] +\\S*never");

    private HostControls() {}

    private static ControlResult apart(AuditFacts sight) {
        Optional<String> root = sight.path("root");
        return root.isEmpty()
                ? ControlResult.none("the data root does not exist")
                : ControlResult.of(
                        sight.apart(), root.get() + (sight.apart() ? " is a separate file system" : " is not a separate file system"));
    }

    private static ControlResult trusted(AuditFacts sight) {
        return sight.trusted().isEmpty()
                ? ControlResult.pass("the group has no members")
                : ControlResult.byHand("these members have root-equivalent access: " + AbbreviatedList.of(sight.trusted()));
    }

    private static CisControl audited(String number, String name) {
        String thing = name.equals("root") ? "the data root" : name;
        return CisControl.of(
                number,
                "An auditd rule monitors " + thing,
                sight -> sight.path(name)
                        .map(path -> watched(sight.rules(), path)
                                ? ControlResult.pass(path + " is monitored")
                                : ControlResult.fail("no rule monitors " + path))
                        .orElse(ControlResult.none("the path does not exist")));
    }

    /** Returns whether an auditd rule covers the path. A rule for a directory covers everything below it. */
    private static boolean watched(List<String> rules, String path) {
        return rules.stream()
                .filter(rule -> !LEFT_OUT.matcher(rule).find())
                .flatMap(rule -> WATCHED.matcher(rule).results())
                .map(found -> found.group(1).replaceFirst("/$", ""))
                .anyMatch(place -> path.equals(place) || path.startsWith(place + "/"));
    }
}
