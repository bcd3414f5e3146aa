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
    private static final Set<String> DEFAULT_CAPABILITIES = Set.of(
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

    private static final Set<String> SENSITIVE_DIRECTORIES =
            Set.of("/boot", "/dev", "/etc", "/lib", "/proc", "/sys", "/usr");
    private static final Set<String> SOCKET_PARENT_DIRECTORIES = Set.of("/", "/run", "/var/run");
    private static final int FIRST_UNPRIVILEGED_PORT = 1024;
    private static final int MAX_RESTARTS = 5;
    private static final int DEFAULT_CPU_SHARES = 1024;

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

    static boolean runsAsRoot(Entries container) {
        String user = Values.textOf(container, "user").orElse("").split(":", 2)[0];
        return user.isEmpty() || user.equals("0") || user.equals("root");
    }

    /** Returns whether the given namespace mode, such as {@code PidMode}, is {@code host}. */
    static boolean sharesHostNamespace(Entries container, String mode) {
        return Values.textOf(hostConfig(container), mode).filter("host"::equals).isPresent();
    }

    static boolean isEnabled(Entries container, String setting) {
        return Values.boolOf(hostConfig(container), setting).orElse(false);
    }

    /** Returns a numeric HostConfig setting, or 0 if it is not set. */
    static long numericSetting(Entries container, String setting) {
        return Values.longOf(hostConfig(container), setting).orElse(0L);
    }

    /**
     * Returns whether the container has a security option such as {@code seccomp=unconfined}. Older engines separate
     * the name and value with a colon.
     */
    static boolean hasSecurityOption(Entries container, String option) {
        return Values.textsOf(hostConfig(container), "SecurityOpt").stream()
                .anyMatch(actual -> actual.replace(':', '=').startsWith(option));
    }

    /**
     * Returns whether the container has capabilities beyond the defaults. A privileged container has all of them,
     * although its CapAdd list is empty.
     */
    static boolean hasExtraCapabilities(Entries container) {
        return isPrivileged(container)
                || Values.textsOf(hostConfig(container), "CapAdd").stream()
                        .map(capability -> capability.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", ""))
                        .anyMatch(capability -> !DEFAULT_CAPABILITIES.contains(capability));
    }

    static boolean isPrivileged(Entries container) {
        return isEnabled(container, "Privileged");
    }

    /**
     * Returns whether the container can access host devices. A privileged container can access all of them, although
     * none is listed.
     */
    static boolean hasDevices(Entries container) {
        return isPrivileged(container) || hasItems(container, "Devices");
    }

    /**
     * Returns whether the container runs without a seccomp profile.
     *
     * @param hasDefaultProfile whether the engine applies a default profile; that profile never applies to a privileged container
     */
    static boolean isSeccompDisabled(Entries container, boolean hasDefaultProfile) {
        return hasSecurityOption(container, "seccomp=unconfined")
                || (!hasSecurityOption(container, "seccomp=") && (!hasDefaultProfile || isPrivileged(container)));
    }

    /** Returns whether the container has neither a CPU limit nor CPU shares other than the default of 1024. */
    static boolean hasUnlimitedCpu(Entries container) {
        long shares = numericSetting(container, "CpuShares");
        return (shares == 0 || shares == DEFAULT_CPU_SHARES)
                && numericSetting(container, "NanoCpus") == 0
                && numericSetting(container, "CpuQuota") <= 0;
    }

    static boolean isOnNetwork(Entries container, String network) {
        return Values.entriesOf(container, "networks").entries().containsKey(network);
    }

    static boolean exceedsRestartLimit(Entries container) {
        Entries policy = Values.entriesOf(hostConfig(container), "RestartPolicy");
        long maxRetries = Values.longOf(policy, "MaximumRetryCount").orElse(0L);
        return switch (Values.textOf(policy, "Name").orElse("")) {
            case "always", "unless-stopped" -> true;
            case "on-failure" -> maxRetries == 0 || maxRetries > MAX_RESTARTS;
            default -> false;
        };
    }

    /** Returns whether the container mounts a host system directory, or has a writable mount below one. */
    static boolean mountsSystemDirectory(Entries container) {
        return mounts(container).anyMatch(mount -> {
            String source = Values.textOf(mount, "Source").orElse("");
            boolean writable = Values.boolOf(mount, "RW").orElse(false);
            return source.equals("/")
                    || SENSITIVE_DIRECTORIES.contains(source)
                    || (writable
                            && SENSITIVE_DIRECTORIES.stream()
                                    .anyMatch(directory -> source.startsWith(directory + "/")));
        });
    }

    static boolean mountsDockerSocket(Entries container) {
        return mounts(container)
                .map(mount -> Values.textOf(mount, "Source").orElse(""))
                .anyMatch(source -> SOCKET_PARENT_DIRECTORIES.contains(source) || source.endsWith("/docker.sock"));
    }

    static boolean hasSharedMount(Entries container) {
        return mounts(container)
                .anyMatch(mount -> Values.textOf(mount, "Propagation")
                        .filter(kind -> kind.equals("shared") || kind.equals("rshared"))
                        .isPresent());
    }

    static boolean publishesPrivilegedPort(Entries container) {
        return portBindings(container)
                .map(port -> Values.textOf(port, "HostPort").orElse(""))
                .anyMatch(port -> port.matches("\\d{1,5}") && Integer.parseInt(port) < FIRST_UNPRIVILEGED_PORT);
    }

    static boolean publishesOnAllAddresses(Entries container) {
        return portBindings(container)
                .map(port -> Values.textOf(port, "HostIp").orElse(""))
                .anyMatch(address -> List.of("", "0.0.0.0", "::").contains(address));
    }

    private static boolean hasItems(Entries container, String list) {
        return !Values.itemsOf(hostConfig(container), list).isEmpty();
    }

    private static Entries hostConfig(Entries container) {
        return Values.entriesOf(container, "host");
    }

    private static Stream<Entries> mounts(Entries container) {
        return objectsIn(Values.itemsOf(container, "mounts"));
    }

    private static Stream<Entries> portBindings(Entries container) {
        Entries ports = Values.entriesOf(container, "ports");
        return ports.entries().keySet().stream().flatMap(port -> objectsIn(Values.itemsOf(ports, port)));
    }

    private static Stream<Entries> objectsIn(List<Value> items) {
        return items.stream().filter(Entries.class::isInstance).map(Entries.class::cast);
    }
}
