package io.skep.provision.facts;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Describes a host's operating system and hardware. A value that could not be determined is an empty string or 0, never
 * a guess.
 *
 * @param system {@code ID} from os-release(5), such as {@code debian}, {@code rocky} or {@code opensuse-leap}
 * @param version {@code VERSION_ID} from os-release(5), such as {@code 12} or {@code 24.04}
 * @param codename {@code VERSION_CODENAME} from os-release(5), such as {@code bookworm}
 * @param architecture the kernel's machine name, such as {@code x86_64} or {@code aarch64}
 * @param init the init system: {@code systemd}, {@code openrc}, {@code sysvinit}, or else the name of process 1. It is
 *     detected by its directory in {@code /run}; for systemd, see sd_booted(3)
 * @param cgroups the cgroup version of process 1, either 1 or 2
 * @param packageManager the package manager: the first of {@code apt-get dnf yum zypper apk pacman} that is installed
 * @param kernel the kernel release
 * @param memory the total memory in bytes
 * @param cpus the number of usable CPUs
 * @param ipVs whether IPVS load balancing (ip_vs) is in the kernel or available as a module
 * @param cloudInit whether cloud-init is installed, and so may still be running
 */
public record HostFacts(
        String system,
        String version,
        String codename,
        String architecture,
        String init,
        int cgroups,
        String packageManager,
        String kernel,
        long memory,
        int cpus,
        boolean ipVs,
        boolean cloudInit) {

    /** The command that collects the facts. */
    public static final Command COMMAND = FactsReader.COMMAND;

    /** Caches facts by connection. A run has one connection for each host, and a replaced host gets a new one. */
    private static final Map<ReadOnlyConnection, HostFacts> CACHE = Collections.synchronizedMap(new WeakHashMap<>());

    /** Parses the output of {@link #COMMAND}. */
    public static HostFacts parse(String output) {
        return FactsReader.parse(output);
    }

    /** Returns a host's facts. They are read on first use and cached for the connection, which lasts for one run. */
    public static HostFacts of(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        HostFacts cached = CACHE.get(host);
        if (cached == null) {
            cached = read(host);
            CACHE.put(host, cached);
        }
        return cached;
    }

    /** Discards the cached facts. Call this after an operation that may change them, such as installing packages. */
    public static void invalidate(ReadOnlyConnection host) {
        CACHE.remove(host);
    }

    private static HostFacts read(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        CommandResult output = host.query(FactsReader.COMMAND);
        if (!output.isSuccess()) {
            throw new RemoteException(
                    "cannot detect the host's operating system: "
                            + output.stderr().strip(),
                    false);
        }
        return FactsReader.parse(output.stdout());
    }

    /** Returns the operating system and version for messages, such as {@code debian 12}. */
    public String displayName() {
        return system.isEmpty() ? "an unknown system" : (system + " " + version).strip();
    }

    /** Returns whether the init system is systemd. */
    public boolean usesSystemd() {
        return init.equals("systemd");
    }

    /** Returns whether services are started by OpenRC or SysV init scripts. */
    public boolean usesInitScripts() {
        return init.equals("openrc") || init.equals("sysvinit");
    }

    /** Caches a host's facts from a snapshot of it, so that later steps need not read them again. */
    public static void readThrough(ReadOnlyConnection host, ReadOnlyConnection snapshot)
            throws RemoteException, InterruptedException {
        if (!snapshot.equals(host)) {
            CACHE.put(host, of(snapshot));
        }
    }
}
