package io.skep.provision.audit;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Section 1: the host itself. */
final class HostControls {

    static final List<CisControl> ALL = List.of(
            CisControl.of("1.1.1", "The engine's files are on a file system of their own", HostControls::apart),
            CisControl.of("1.1.2", "Only trusted users are in the group docker", HostControls::trusted),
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
            CisControl.byHand("1.2.1", "The host is hardened", "that is a benchmark of its own, for its system"),
            CisControl.byHand("1.2.2", "The engine is up to date", "skep plan tells which version is asked for and runs"));

    private static final Pattern WATCHED = Pattern.compile("(?:-w +|path=|dir=)(\\S+)");
    private static final Pattern LEFT_OUT = Pattern.compile("^-[aA] +\\S*never");

    private HostControls() {}

    private static ControlResult apart(AuditFacts sight) {
        Optional<String> root = sight.path("root");
        return root.isEmpty()
                ? ControlResult.none("there are none")
                : ControlResult.of(
                        sight.apart(), root.get() + (sight.apart() ? " is one" : " shares one with other things"));
    }

    private static ControlResult trusted(AuditFacts sight) {
        return sight.trusted().isEmpty()
                ? ControlResult.pass("nobody is in it")
                : ControlResult.byHand("who is in it is as good as root: " + AbbreviatedList.of(sight.trusted()));
    }

    private static CisControl audited(String number, String name) {
        String thing = name.equals("root") ? "the engine's files" : name;
        return CisControl.of(
                number,
                "Whoever touches " + thing + " is recorded by auditd",
                sight -> sight.path(name)
                        .map(path -> watched(sight.rules(), path)
                                ? ControlResult.pass(path + " is watched")
                                : ControlResult.fail("no rule watches " + path))
                        .orElse(ControlResult.none("it is not there")));
    }

    /** A rule about a folder is about all that is in it. */
    private static boolean watched(List<String> rules, String path) {
        return rules.stream()
                .filter(rule -> !LEFT_OUT.matcher(rule).find())
                .flatMap(rule -> WATCHED.matcher(rule).results())
                .map(found -> found.group(1).replaceFirst("/$", ""))
                .anyMatch(place -> path.equals(place) || path.startsWith(place + "/"));
    }
}
