package io.skep.provision.audit;

import io.skep.provision.audit.AuditFacts.Owned;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** Section 3: whose the engine's files are, and who may do what with them. */
final class FileControls {

    private static final String ROOT = "root:root";
    private static final String REGISTRIES = "/etc/docker/certs.d/";

    static final List<CisControl> ALL = List.of(
            owner("3.1", "docker.service", ROOT),
            mode("3.2", "docker.service", 0644),
            owner("3.3", "docker.socket", ROOT),
            mode("3.4", "docker.socket", 0644),
            owner("3.5", "/etc/docker", ROOT),
            mode("3.6", "/etc/docker", 0755),
            registries("3.7", "belong to root:root", owned -> owned.owner().equals(ROOT)),
            registries("3.8", "have mode 444 or less", owned -> within(owned, 0444)),
            certificate("3.9", "authorities", "tlscacert", of(ROOT)),
            certificate("3.10", "authorities", "tlscacert", atMost(0444)),
            certificate("3.11", "certificate", "tlscert", of(ROOT)),
            certificate("3.12", "certificate", "tlscert", atMost(0444)),
            certificate("3.13", "private key", "tlskey", of(ROOT)),
            certificate("3.14", "private key", "tlskey", atMost(0400)),
            owner("3.15", "/run/docker.sock", "root:docker"),
            mode("3.16", "/run/docker.sock", 0660),
            owner("3.17", "/etc/docker/daemon.json", ROOT),
            mode("3.18", "/etc/docker/daemon.json", 0644),
            owner("3.19", "/etc/default/docker", ROOT),
            mode("3.20", "/etc/default/docker", 0644),
            mode("3.21", "/etc/sysconfig/docker", 0644),
            owner("3.22", "/etc/sysconfig/docker", ROOT),
            owner("3.23", "/run/containerd/containerd.sock", ROOT),
            mode("3.24", "/run/containerd/containerd.sock", 0660));

    /** What is wanted of a file, in words, and whether one has it. */
    private record Rule(String words, Function<Owned, ControlResult> judge) {}

    private FileControls() {}

    private static Rule of(String owner) {
        return new Rule(
                "belongs to " + owner, owned -> ControlResult.of(owned.owner().equals(owner), "it is of " + owned.owner()));
    }

    private static Rule atMost(int most) {
        return new Rule(
                "has mode " + Integer.toOctalString(most) + " or less",
                owned -> ControlResult.of(within(owned, most), "its mode is " + Integer.toOctalString(owned.mode())));
    }

    private static boolean within(Owned owned, int most) {
        return (owned.mode() & ~most) == 0;
    }

    private static CisControl owner(String number, String name, String owner) {
        return named(number, name, of(owner));
    }

    private static CisControl mode(String number, String name, int most) {
        return named(number, name, atMost(most));
    }

    private static CisControl named(String number, String name, Rule rule) {
        return CisControl.of(
                number,
                name + " " + rule.words(),
                sight -> sight.owned(name).map(rule.judge()).orElse(ControlResult.none("it is not there")));
    }

    private static CisControl certificate(String number, String what, String key, Rule rule) {
        return CisControl.of(
                number,
                "The file of the engine's " + what + " " + rule.words(),
                sight -> sight.setting(key)
                        .map(path -> sight.owned(path)
                                .map(rule.judge())
                                .orElse(ControlResult.byHand("it is at " + path + ", where nobody looked")))
                        .orElse(ControlResult.none("the engine has none")));
    }

    private static CisControl registries(String number, String words, Predicate<Owned> right) {
        return CisControl.of(number, "Certificates of registries " + words, sight -> {
            List<String> wrong = sight.files().entrySet().stream()
                    .filter(file -> file.getKey().startsWith(REGISTRIES) && !right.test(file.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            boolean any = sight.files().keySet().stream().anyMatch(path -> path.startsWith(REGISTRIES));
            return any
                    ? ControlResult.of(wrong.isEmpty(), wrong.isEmpty() ? "all do" : "not so: " + AbbreviatedList.of(wrong))
                    : ControlResult.none("there are none");
        });
    }
}
