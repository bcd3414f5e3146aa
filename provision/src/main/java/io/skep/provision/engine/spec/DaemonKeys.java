package io.skep.provision.engine.spec;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The top-level keys that {@code daemon.json} accepts in any of Docker Engine 19.03 to 29. The installed dockerd is the authority; this list
 * stands in for a version that is not installed yet.
 */
public final class DaemonKeys {

    public static final Set<String> KNOWN = Set.of("""
            allow-direct-routing allow-nondistributable-artifacts api-cors-header authorization-plugins bip bip6 bridge
            bridge-accept-fwmark builder cdi-spec-dirs cgroup-parent cluster-advertise cluster-store cluster-store-opts containerd
            containerd-namespace containerd-plugin-namespace containerd-plugins-namespace cpu-rt-period cpu-rt-runtime
            cri-containerd data-root debug default-address-pools default-cgroupns-mode default-gateway default-gateway-v6
            default-ipc-mode default-network-opts default-runtime default-shm-size default-stop-timeout default-ulimits
            deprecated-key-path dns dns-opts dns-search exec-opts exec-root experimental features firewall-backend fixed-cidr
            fixed-cidr-v6 graph group host-gateway-ip host-gateway-ips hosts http-proxy https-proxy icc init init-path
            insecure-registries ip ip-forward ip-forward-no-drop ip-masq ip6tables iptables ipv6 labels live-restore log-driver
            log-format log-level log-opts max-concurrent-downloads max-concurrent-uploads max-download-attempts metrics-addr
            min-api-version mtu network-control-plane-mtu network-diagnostic-port no-new-privileges no-proxy
            node-generic-resources nri-opts oom-score-adjust pidfile proxies raw-logs registry-mirrors resolv-conf rootless
            runtimes seccomp-profile selinux-enabled shutdown-timeout storage-driver storage-opts swarm-default-advertise-addr
            swarm-raft-election-tick swarm-raft-heartbeat-tick tls tlscacert tlscert tlskey tlsverify userland-proxy
            userland-proxy-path userns-remap
            """.strip().split("\\s+"));

    private static final Map<String, String> SHORT_FLAGS = Map.ofEntries(
            Map.entry("b", "bridge"),
            Map.entry("D", "debug"),
            Map.entry("G", "group"),
            Map.entry("g", "graph"),
            Map.entry("H", "hosts"),
            Map.entry("l", "log-level"),
            Map.entry("p", "pidfile"),
            Map.entry("s", "storage-driver"));
    private static final Map<String, String> IRREGULAR_FLAGS =
            Map.of("add-runtime", "runtimes", "insecure-registry", "insecure-registries");
    private static final Pattern CREDENTIAL =
            Pattern.compile("(?i)token|passw|secret|credential|api.?key|://[^/\\s]*@");

    private DaemonKeys() {}

    /** Returns the keys that one version accepts, and with which the next does not start. A nested key has dots. */
    public static List<String> refusedAfterChange(String current, String next) {
        return VersionNote.all().stream()
                .filter(note -> note.topic() == VersionNote.Topic.REFUSED_KEYS)
                .filter(note -> note.covers(next) && !note.covers(current))
                .flatMap(note -> Stream.of(note.effect().split(", ", -1)))
                .toList();
    }

    /** Returns the key that is equivalent to a dockerd flag, such as {@code labels} for {@code --label}. */
    public static String ofFlag(String flag) {
        if (!flag.startsWith("--")) {
            return SHORT_FLAGS.getOrDefault(flag.substring(1, 2), flag);
        }
        String name = flag.substring(2);
        boolean repeatable = !KNOWN.contains(name) && KNOWN.contains(name + "s");
        return repeatable ? name + "s" : IRREGULAR_FLAGS.getOrDefault(name, name);
    }

    /**
     * Returns whether a setting appears to hold a credential, even though the topology does not mark it as sensitive.
     */
    public static boolean mayHoldCredential(String setting) {
        return CREDENTIAL.matcher(setting).find();
    }
}
