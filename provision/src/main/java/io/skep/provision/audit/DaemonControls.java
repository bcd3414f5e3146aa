package io.skep.provision.audit;

import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The controls in section 2 of the CIS benchmark: the configuration of the Docker daemon. */
final class DaemonControls {

    static final List<CisControl> ALL = List.of(
            CisControl.engine("2.1", "The engine runs rootless where possible", DaemonControls::rootless),
            set("2.2", "Traffic between containers on the default bridge is blocked", "icc", "true", "false"),
            CisControl.setting("2.3", "The engine's log level is info", "log-level", sight -> {
                boolean debug = sight.setting("debug").filter("true"::equals).isPresent();
                String level = debug ? "debug" : sight.setting("log-level").orElse("info");
                return ControlResult.of(level.equals("info"), "the log level is " + level);
            }),
            set("2.4", "The engine is allowed to manage iptables rules", "iptables", "true", "true"),
            CisControl.setting("2.5", "No insecure registries are configured", "insecure-registries", sight -> {
                boolean any = sight.sets("insecure-registries", "insecure-registry");
                return ControlResult.of(!any, any ? "insecure-registries is set" : "insecure-registries is not set");
            }),
            CisControl.setting("2.6", "The storage driver is not aufs", "storage-driver", sight -> {
                String driver = Values.textOf(sight.info(), "driver").orElse("");
                return ControlResult.of(!driver.equals("aufs"), "the storage driver is " + driver);
            }),
            CisControl.engine("2.7", "TCP clients must present a TLS certificate", DaemonControls::certificates),
            CisControl.setting("2.8", "Default ulimits are configured", "default-ulimits", sight -> {
                boolean any = sight.sets("default-ulimits", "default-ulimit");
                return ControlResult.of(
                        any, any ? "default-ulimits is set" : "default-ulimits is not set; add options = { default-ulimits = { ... } }");
            }),
            CisControl.setting("2.9", "User namespace remapping is enabled", "userns-remap", sight -> {
                boolean maps = sight.guards("name=userns");
                return ControlResult.of(maps, "users are " + (maps ? "" : "not ") + "remapped");
            }),
            set("2.10", "The engine uses the default cgroup parent", "cgroup-parent", "", ""),
            CisControl.setting("2.11", "The base device size is left at its default", "storage-opts", DaemonControls::baseSize),
            CisControl.setting("2.12", "An authorization plugin controls client access", "authorization-plugins", sight -> {
                boolean any = sight.sets("authorization-plugins", "authorization-plugin");
                return ControlResult.of(any, any ? "a plugin is configured" : "no plugin is configured");
            }),
            CisControl.setting("2.13", "Container logs are sent to a remote system", "log-driver", DaemonControls::logs),
            set("2.14", "Containers cannot gain new privileges by default", "no-new-privileges", "false", "true"),
            CisControl.setting("2.15", "Containers keep running while the engine restarts", "live-restore", sight -> {
                boolean on = Values.boolOf(sight.info(), "restore").orElse(false);
                return sight.inSwarm()
                        ? ControlResult.none("swarm nodes do not support live-restore")
                        : ControlResult.of(on, "live-restore is " + (on ? "on" : "off"));
            }),
            set("2.16", "The userland proxy is disabled", "userland-proxy", "true", "false"),
            CisControl.setting("2.17", "The engine applies a default seccomp profile", "seccomp-profile", sight -> {
                boolean on = filters(sight);
                return ControlResult.of(on, "system calls are " + (on ? "" : "not ") + "filtered");
            }),
            CisControl.setting("2.18", "Experimental features are disabled", "experimental", sight -> {
                boolean on = Values.boolOf(sight.info(), "experimental").orElse(false);
                return ControlResult.of(!on, "experimental is " + (on ? "on" : "off"));
            }));

    /** The log drivers that keep logs on the host or discard them. */
    private static final Set<String> HERE = Set.of("json-file", "local", "none");

    private DaemonControls() {}

    /** Creates a control that requires a daemon.json key to have a specific value. */
    private static CisControl set(String number, String title, String key, String usual, String wanted) {
        Function<AuditFacts, ControlResult> judge = sight -> {
            String value = sight.setting(key).orElse(usual);
            return ControlResult.of(value.equals(wanted), value.isEmpty() ? key + " is not set" : key + " is " + value);
        };
        return CisControl.setting(number, title, key, judge);
    }

    /** Returns whether the engine applies a seccomp profile to containers that do not specify one. */
    static boolean filters(AuditFacts sight) {
        return sight.guards("name=seccomp") && !sight.guards("name=seccomp,profile=unconfined");
    }

    private static ControlResult rootless(AuditFacts sight) {
        return sight.guards("name=rootless")
                ? ControlResult.pass("the engine runs rootless")
                : ControlResult.byHand("the engine runs as root, which swarm overlay networks require");
    }

    private static ControlResult certificates(AuditFacts sight) {
        // An address without a scheme is a TCP address.
        boolean open = Stream.concat(sight.said("--host").stream(), Values.textsOf(sight.settings(), "hosts").stream())
                        .anyMatch(host -> !host.startsWith("fd://") && !host.startsWith("unix://"))
                || sight.sockets().stream().anyMatch(socket -> !socket.startsWith("/"));
        boolean asked = sight.setting("tlsverify").filter("true"::equals).isPresent();
        return open
                ? ControlResult.of(asked, asked ? "tlsverify is enabled" : "anyone who can reach the port has root access to the host")
                : ControlResult.none("the engine does not listen on TCP");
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
                ? ControlResult.byHand("logs go to journald; check whether the host forwards its journal")
                : ControlResult.of(!HERE.contains(driver), "the log driver is " + driver);
    }
}
