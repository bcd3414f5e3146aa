package io.skep.provision.audit;

import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Section 2: how the engine is set. */
final class DaemonControls {

    static final List<CisControl> ALL = List.of(
            CisControl.engine("2.1", "The engine runs without root where that is possible", DaemonControls::rootless),
            set("2.2", "Containers on the default bridge do not reach each other", "icc", "true", "false"),
            CisControl.setting("2.3", "The engine's log is at the level info", "log-level", sight -> {
                boolean debug = sight.setting("debug").filter("true"::equals).isPresent();
                String level = debug ? "debug" : sight.setting("log-level").orElse("info");
                return ControlResult.of(level.equals("info"), "it is at " + level);
            }),
            set("2.4", "The engine may change the rules of iptables", "iptables", "true", "true"),
            CisControl.setting("2.5", "No registry is used without a valid certificate", "insecure-registries", sight -> {
                boolean any = sight.sets("insecure-registries", "insecure-registry");
                return ControlResult.of(!any, any ? "some are" : "none is");
            }),
            CisControl.setting("2.6", "The storage driver is not aufs", "storage-driver", sight -> {
                String driver = Values.textOf(sight.info(), "driver").orElse("");
                return ControlResult.of(!driver.equals("aufs"), "it is " + driver);
            }),
            CisControl.engine("2.7", "Who comes over TCP needs a certificate", DaemonControls::certificates),
            CisControl.setting("2.8", "Containers have limits (ulimits) where none is written", "default-ulimits", sight -> {
                boolean any = sight.sets("default-ulimits", "default-ulimit");
                return ControlResult.of(
                        any, any ? "they have" : "none; options = { default-ulimits = { ... } } gives them some");
            }),
            CisControl.setting("2.9", "Root in a container is not root of the host", "userns-remap", sight -> {
                boolean maps = sight.guards("name=userns");
                return ControlResult.of(maps, "users are " + (maps ? "" : "not ") + "mapped to others");
            }),
            set("2.10", "Containers are in the usual control group", "cgroup-parent", "", ""),
            CisControl.setting("2.11", "The size of base devices is the usual one", "storage-opts", DaemonControls::baseSize),
            CisControl.setting("2.12", "A plugin decides what clients may do", "authorization-plugins", sight -> {
                boolean any = sight.sets("authorization-plugins", "authorization-plugin");
                return ControlResult.of(any, any ? "one does" : "there is none");
            }),
            CisControl.setting("2.13", "Logs of containers leave the host", "log-driver", DaemonControls::logs),
            set("2.14", "Containers cannot get new privileges", "no-new-privileges", "false", "true"),
            CisControl.setting("2.15", "Containers go on while the engine is restarted", "live-restore", sight -> {
                boolean on = Values.boolOf(sight.info(), "restore").orElse(false);
                return sight.inSwarm()
                        ? ControlResult.none("no node of a swarm can have live-restore")
                        : ControlResult.of(on, "live-restore is " + (on ? "on" : "off"));
            }),
            set("2.16", "Ports are published without a proxy program", "userland-proxy", "true", "false"),
            CisControl.setting("2.17", "System calls of containers are filtered (seccomp)", "seccomp-profile", sight -> {
                boolean on = filters(sight);
                return ControlResult.of(on, "they are " + (on ? "" : "not ") + "filtered");
            }),
            CisControl.setting("2.18", "Experimental features are off", "experimental", sight -> {
                boolean on = Values.boolOf(sight.info(), "experimental").orElse(false);
                return ControlResult.of(!on, "they are " + (on ? "on" : "off"));
            }));

    /** Log drivers that write on the host itself, or nowhere. */
    private static final Set<String> HERE = Set.of("json-file", "local", "none");

    private DaemonControls() {}

    /** A key of daemon.json that must have one value. */
    private static CisControl set(String number, String title, String key, String usual, String wanted) {
        Function<AuditFacts, ControlResult> judge = sight -> {
            String value = sight.setting(key).orElse(usual);
            return ControlResult.of(value.equals(wanted), value.isEmpty() ? key + " is not set" : key + " is " + value);
        };
        return CisControl.setting(number, title, key, judge);
    }

    /** Whether the engine filters system calls of containers that say nothing of it. */
    static boolean filters(AuditFacts sight) {
        return sight.guards("name=seccomp") && !sight.guards("name=seccomp,profile=unconfined");
    }

    private static ControlResult rootless(AuditFacts sight) {
        return sight.guards("name=rootless")
                ? ControlResult.pass("it does")
                : ControlResult.byHand("it runs as root, as overlays of a swarm need it");
    }

    private static ControlResult certificates(AuditFacts sight) {
        // An address without a scheme is one of TCP.
        boolean open = Stream.concat(sight.said("--host").stream(), Values.textsOf(sight.settings(), "hosts").stream())
                        .anyMatch(host -> !host.startsWith("fd://") && !host.startsWith("unix://"))
                || sight.sockets().stream().anyMatch(socket -> !socket.startsWith("/"));
        boolean asked = sight.setting("tlsverify").filter("true"::equals).isPresent();
        return open
                ? ControlResult.of(asked, asked ? "it does" : "anybody who reaches the port is root there")
                : ControlResult.none("it does not listen on TCP");
    }

    private static ControlResult baseSize(AuditFacts sight) {
        boolean changed = Stream.concat(
                        sight.arguments().stream(), Values.textsOf(sight.settings(), "storage-opts").stream())
                .anyMatch(word -> word.contains("dm.basesize"));
        return ControlResult.of(!changed, "dm.basesize is " + (changed ? "" : "not ") + "set");
    }

    private static ControlResult logs(AuditFacts sight) {
        String driver = Values.textOf(sight.info(), "logging").orElse("");
        return driver.equals("journald")
                ? ControlResult.byHand("they are in the host's journal; where that goes, only you know")
                : ControlResult.of(!HERE.contains(driver), "the log driver is " + driver);
    }
}
