package io.skep.provision.audit;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The controls in section 2 of the CIS benchmark: the configuration of the Docker daemon. */
final class DaemonControls {

    static final List<CisControl> ALL = List.of(
            CisControl.forEngine("2.1", "The engine runs rootless where possible", DaemonControls::checkRootless),
            requireSetting(
                    "2.2", "Traffic between containers on the default bridge is blocked", "icc", "true", "false"),
            CisControl.forSetting("2.3", "The engine's log level is info", "log-level", facts -> {
                boolean debug = facts.setting("debug").filter("true"::equals).isPresent();
                String level = debug ? "debug" : facts.setting("log-level").orElse("info");
                return ControlResult.of(level.equals("info"), "the log level is " + level);
            }),
            requireSetting("2.4", "The engine is allowed to manage iptables rules", "iptables", "true", "true"),
            CisControl.forSetting("2.5", "No insecure registries are configured", "insecure-registries", facts -> {
                boolean configured = facts.isSet("insecure-registries", "insecure-registry");
                return ControlResult.of(
                        !configured, configured ? "insecure-registries is set" : "insecure-registries is not set");
            }),
            CisControl.forSetting("2.6", "The storage driver is not aufs", "storage-driver", facts -> {
                String driver = facts.info().driver();
                return ControlResult.of(!driver.equals("aufs"), "the storage driver is " + driver);
            }),
            CisControl.forEngine("2.7", "TCP clients must present a TLS certificate", DaemonControls::checkTls),
            CisControl.forSetting("2.8", "Default ulimits are configured", "default-ulimits", facts -> {
                boolean configured = facts.isSet("default-ulimits", "default-ulimit");
                return ControlResult.of(
                        configured,
                        configured
                                ? "default-ulimits is set"
                                : "default-ulimits is not set; add options = { default-ulimits = { ... } }");
            }),
            CisControl.forSetting("2.9", "User namespace remapping is enabled", "userns-remap", facts -> {
                boolean remapped = facts.hasSecurityOption("name=userns");
                return ControlResult.of(remapped, "users are " + (remapped ? "" : "not ") + "remapped");
            }),
            requireSetting("2.10", "The engine uses the default cgroup parent", "cgroup-parent", "", ""),
            CisControl.forSetting(
                    "2.11",
                    "The base device size is left at its default",
                    "storage-opts",
                    DaemonControls::checkBaseSize),
            CisControl.forSetting(
                    "2.12", "An authorization plugin controls client access", "authorization-plugins", facts -> {
                        boolean configured = facts.isSet("authorization-plugins", "authorization-plugin");
                        return ControlResult.of(
                                configured, configured ? "a plugin is configured" : "no plugin is configured");
                    }),
            CisControl.forSetting(
                    "2.13", "Container logs are sent to a remote system", "log-driver", DaemonControls::checkLogDriver),
            requireSetting(
                    "2.14", "Containers cannot gain new privileges by default", "no-new-privileges", "false", "true"),
            CisControl.forSetting(
                    "2.15", "Containers keep running while the engine restarts", "live-restore", facts -> {
                        boolean enabled = facts.info().restore();
                        return facts.isInSwarm()
                                ? ControlResult.notApplicable("swarm nodes do not support live-restore")
                                : ControlResult.of(enabled, "live-restore is " + (enabled ? "on" : "off"));
                    }),
            requireSetting("2.16", "The userland proxy is disabled", "userland-proxy", "true", "false"),
            CisControl.forSetting("2.17", "The engine applies a default seccomp profile", "seccomp-profile", facts -> {
                boolean enabled = hasDefaultSeccompProfile(facts);
                return ControlResult.of(enabled, "system calls are " + (enabled ? "" : "not ") + "filtered");
            }),
            CisControl.forSetting("2.18", "Experimental features are disabled", "experimental", facts -> {
                boolean enabled = facts.info().experimental();
                return ControlResult.of(!enabled, "experimental is " + (enabled ? "on" : "off"));
            }));

    /** The log drivers that keep logs on the host or discard them. */
    private static final Set<String> LOCAL_LOG_DRIVERS = Set.of("json-file", "local", "none");

    private DaemonControls() {}

    /** Creates a control that requires a daemon.json key to have a specific value. */
    private static CisControl requireSetting(
            String number, String title, String key, String defaultValue, String requiredValue) {
        Function<AuditFacts, ControlResult> evaluator = facts -> {
            String value = facts.setting(key).orElse(defaultValue);
            return ControlResult.of(
                    value.equals(requiredValue), value.isEmpty() ? key + " is not set" : key + " is " + value);
        };
        return CisControl.forSetting(number, title, key, evaluator);
    }

    /** Returns whether the engine applies a seccomp profile to containers that do not specify one. */
    static boolean hasDefaultSeccompProfile(AuditFacts facts) {
        return facts.hasSecurityOption("name=seccomp") && !facts.hasSecurityOption("name=seccomp,profile=unconfined");
    }

    private static ControlResult checkRootless(AuditFacts facts) {
        return facts.hasSecurityOption("name=rootless")
                ? ControlResult.pass("the engine runs rootless")
                : ControlResult.manual("the engine runs as root, which swarm overlay networks require");
    }

    private static ControlResult checkTls(AuditFacts facts) {
        // An address without a scheme is a TCP address.
        boolean listensOnTcp = Stream.concat(facts.flagValues("--host").stream(), facts.listSetting("hosts").stream())
                        .anyMatch(host -> !host.startsWith("fd://") && !host.startsWith("unix://"))
                || facts.sockets().stream().anyMatch(socket -> !socket.startsWith("/"));
        boolean verifiesClients =
                facts.setting("tlsverify").filter("true"::equals).isPresent();
        return listensOnTcp
                ? ControlResult.of(
                        verifiesClients,
                        verifiesClients
                                ? "tlsverify is enabled"
                                : "anyone who can reach the port has root access to the host")
                : ControlResult.notApplicable("the engine does not listen on TCP");
    }

    private static ControlResult checkBaseSize(AuditFacts facts) {
        boolean changed = Stream.concat(facts.arguments().stream(), facts.listSetting("storage-opts").stream())
                .anyMatch(argument -> argument.contains("dm.basesize"));
        return ControlResult.of(!changed, "dm.basesize is " + (changed ? "" : "not ") + "set");
    }

    private static ControlResult checkLogDriver(AuditFacts facts) {
        String driver = facts.info().logging();
        return driver.equals("journald")
                ? ControlResult.manual("logs go to journald; check whether the host forwards its journal")
                : ControlResult.of(!LOCAL_LOG_DRIVERS.contains(driver), "the log driver is " + driver);
    }
}
