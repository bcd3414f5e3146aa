package io.skep.provision.audit;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** What may be asked of a container, as the engine describes it. */
final class ContainerInspection {

    /** What a container may do where nobody says anything: the engine's default. */
    private static final Set<String> USUAL_CAPABILITIES = Set.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "NET_RAW",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

    private static final Set<String> SENSITIVE = Set.of("/boot", "/dev", "/etc", "/lib", "/proc", "/sys", "/usr");
    private static final Set<String> AROUND_THE_SOCKET = Set.of("/", "/run", "/var/run");
    private static final int PRIVILEGED_PORTS = 1024;
    private static final int RESTARTS = 5;
    private static final int USUAL_SHARES = 1024;

    private ContainerInspection() {}

    /** Its name; of a swarm's task without the identifiers at its end, its own and for a global service the node's. */
    static String name(Entries container) {
        return Values.textOf(container, "name")
                .orElse("?")
                .replaceFirst("^/", "")
                .replaceFirst("(\\.[a-z0-9]{25})+$", "");
    }

    static String id(Entries container) {
        return Values.textOf(container, "id").orElse("");
    }

    static boolean isRoot(Entries container) {
        String user = Values.textOf(container, "user").orElse("").split(":", 2)[0];
        return user.isEmpty() || user.equals("0") || user.equals("root");
    }

    /** Whether its namespace of a kind is the host's. */
    static boolean shares(Entries container, String mode) {
        return Values.textOf(host(container), mode).filter("host"::equals).isPresent();
    }

    static boolean is(Entries container, String setting) {
        return Values.boolOf(host(container), setting).orElse(false);
    }

    /** A number among its settings; 0 where there is none. */
    static long number(Entries container, String setting) {
        return Values.longOf(host(container), setting).orElse(0L);
    }

    /** Whether it is under such an option of security, {@code seccomp=unconfined}; older engines have a colon there. */
    static boolean secured(Entries container, String option) {
        return Values.textsOf(host(container), "SecurityOpt").stream()
                .anyMatch(each -> each.replace(':', '=').startsWith(option));
    }

    /** Whether it may do more than is usual; a privileged one may do all, and has nothing added. */
    static boolean isMoreCapable(Entries container) {
        return isPrivileged(container)
                || Values.textsOf(host(container), "CapAdd").stream()
                        .map(each -> each.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", ""))
                        .anyMatch(each -> !USUAL_CAPABILITIES.contains(each));
    }

    static boolean isPrivileged(Entries container) {
        return is(container, "Privileged");
    }

    /** Whether devices of the host are in it; in a privileged one all are, and none is listed. */
    static boolean hasDevices(Entries container) {
        return isPrivileged(container) || has(container, "Devices");
    }

    /**
     * Whether its system calls are not filtered.
     *
     * @param usual whether the engine filters where nobody says anything; never those of a privileged one
     */
    static boolean isUnfiltered(Entries container, boolean usual) {
        return secured(container, "seccomp=unconfined")
                || (!secured(container, "seccomp=") && (!usual || isPrivileged(container)));
    }

    /** Whether it has no share of the CPU of its own, 1024 being everybody's, and no limit. */
    static boolean isUnlimitedInCpu(Entries container) {
        long shares = number(container, "CpuShares");
        return (shares == 0 || shares == USUAL_SHARES)
                && number(container, "NanoCpus") == 0
                && number(container, "CpuQuota") <= 0;
    }

    static boolean isIn(Entries container, String network) {
        return Values.entriesOf(container, "networks").entries().containsKey(network);
    }

    static boolean restartsForEver(Entries container) {
        Entries policy = Values.entriesOf(host(container), "RestartPolicy");
        long most = Values.longOf(policy, "MaximumRetryCount").orElse(0L);
        return switch (Values.textOf(policy, "Name").orElse("")) {
            case "always", "unless-stopped" -> true;
            case "on-failure" -> most == 0 || most > RESTARTS;
            default -> false;
        };
    }

    /** Whether it has one of the host's own folders, or may write into one. */
    static boolean mountsTheHost(Entries container) {
        return mounts(container).anyMatch(mount -> {
            String source = Values.textOf(mount, "Source").orElse("");
            boolean writes = Values.boolOf(mount, "RW").orElse(false);
            return source.equals("/")
                    || SENSITIVE.contains(source)
                    || (writes && SENSITIVE.stream().anyMatch(folder -> source.startsWith(folder + "/")));
        });
    }

    static boolean mountsTheSocket(Entries container) {
        return mounts(container)
                .map(mount -> Values.textOf(mount, "Source").orElse(""))
                .anyMatch(source -> AROUND_THE_SOCKET.contains(source) || source.endsWith("/docker.sock"));
    }

    static boolean sharesMounts(Entries container) {
        return mounts(container)
                .anyMatch(mount -> Values.textOf(mount, "Propagation")
                        .filter(kind -> kind.equals("shared") || kind.equals("rshared"))
                        .isPresent());
    }

    static boolean publishesPrivileged(Entries container) {
        return published(container)
                .map(port -> Values.textOf(port, "HostPort").orElse(""))
                .anyMatch(port -> port.matches("\\d{1,5}") && Integer.parseInt(port) < PRIVILEGED_PORTS);
    }

    static boolean publishesEverywhere(Entries container) {
        return published(container)
                .map(port -> Values.textOf(port, "HostIp").orElse(""))
                .anyMatch(address -> List.of("", "0.0.0.0", "::").contains(address));
    }

    private static boolean has(Entries container, String list) {
        return !Values.itemsOf(host(container), list).isEmpty();
    }

    private static Entries host(Entries container) {
        return Values.entriesOf(container, "host");
    }

    private static Stream<Entries> mounts(Entries container) {
        return entries(Values.itemsOf(container, "mounts"));
    }

    private static Stream<Entries> published(Entries container) {
        Entries ports = Values.entriesOf(container, "ports");
        return ports.entries().keySet().stream().flatMap(port -> entries(Values.itemsOf(ports, port)));
    }

    private static Stream<Entries> entries(List<Value> items) {
        return items.stream().filter(Entries.class::isInstance).map(Entries.class::cast);
    }
}
