package io.skep.provision.audit;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Answers security questions about a container from its {@code docker inspect} data. */
final class ContainerInspection {

    /** The capabilities that the engine grants to a container by default. */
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

    /**
     * Returns the container's name. For a swarm task, it strips the trailing task ID and, for a global service, the
     * node ID.
     */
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

    /** Returns whether the given namespace mode, such as {@code PidMode}, is {@code host}. */
    static boolean shares(Entries container, String mode) {
        return Values.textOf(host(container), mode).filter("host"::equals).isPresent();
    }

    static boolean is(Entries container, String setting) {
        return Values.boolOf(host(container), setting).orElse(false);
    }

    /** Returns a numeric HostConfig setting, or 0 if it is not set. */
    static long number(Entries container, String setting) {
        return Values.longOf(host(container), setting).orElse(0L);
    }

    /**
     * Returns whether the container has a security option such as {@code seccomp=unconfined}. Older engines separate
     * the name and value with a colon.
     */
    static boolean secured(Entries container, String option) {
        return Values.textsOf(host(container), "SecurityOpt").stream()
                .anyMatch(each -> each.replace(':', '=').startsWith(option));
    }

    /**
     * Returns whether the container has capabilities beyond the defaults. A privileged container has all of them,
     * although its CapAdd list is empty.
     */
    static boolean isMoreCapable(Entries container) {
        return isPrivileged(container)
                || Values.textsOf(host(container), "CapAdd").stream()
                        .map(each -> each.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", ""))
                        .anyMatch(each -> !USUAL_CAPABILITIES.contains(each));
    }

    static boolean isPrivileged(Entries container) {
        return is(container, "Privileged");
    }

    /**
     * Returns whether the container can access host devices. A privileged container can access all of them, although
     * none is listed.
     */
    static boolean hasDevices(Entries container) {
        return isPrivileged(container) || has(container, "Devices");
    }

    /**
     * Returns whether the container runs without a seccomp profile.
     *
     * @param usual whether the engine applies a default profile; that profile never applies to a privileged container
     */
    static boolean isUnfiltered(Entries container, boolean usual) {
        return secured(container, "seccomp=unconfined")
                || (!secured(container, "seccomp=") && (!usual || isPrivileged(container)));
    }

    /** Returns whether the container has neither a CPU limit nor CPU shares other than the default of 1024. */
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

    /** Returns whether the container mounts a host system directory, or has a writable mount below one. */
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
