package io.skep.provision.facts;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
    private static final String SCRIPT = """
            [ -r /etc/os-release ] && . /etc/os-release
            echo "system=${ID:-}"
            echo "version=${VERSION_ID:-}"
            echo "codename=${VERSION_CODENAME:-}"
            echo "architecture=$(uname -m)"
            echo "kernel=$(uname -r)"
            init=$(cat /proc/1/comm)
            if [ -d /run/systemd/system ]; then init=systemd; elif [ -d /run/openrc ]; then init=openrc
            elif [ "$init" = init ]; then init=sysvinit; fi
            echo "init=$init"
            if grep -qv '^0::' /proc/1/cgroup; then echo cgroups=1; else echo cgroups=2; fi
            for tool in apt-get dnf yum zypper apk pacman; do
              if command -v "$tool" > /dev/null; then echo "packages=$tool"; break; fi
            done
            echo "memory=$(sed -n 's/^MemTotal: *\\([0-9]*\\) kB/\\1/p' /proc/meminfo)"
            echo "cpus=$(nproc)"
            if [ -e /proc/net/ip_vs ] || [ -d /sys/module/ip_vs ] || modprobe -n -q ip_vs 2> /dev/null ||
              grep -qs '/ip_vs[.]ko' "/lib/modules/$(uname -r)/modules.dep"; then echo ip_vs=yes; fi
            if command -v cloud-init > /dev/null; then echo cloud_init=yes; fi
            """;

    /** The command that collects the facts. */
    public static final Command COMMAND = Command.readOnly("sh", "-c", SCRIPT);

    /** Facts are kept by connection, because a replaced host gets a new one. */
    private record FactsOf(ReadOnlyConnection host) {}

    /** Returns a host's facts. A plan or an apply reads them once, because few of its commands change them. */
    public static HostFacts of(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        Optional<HostFacts> known = host.readings().find(new FactsOf(host), HostFacts.class);
        if (known.isPresent()) {
            return known.get();
        }
        HostFacts facts = read(host);
        host.readings().keep(new FactsOf(host), facts);
        return facts;
    }

    /** Discards the cached facts. Call this after an operation that may change them, such as installing packages. */
    public static void invalidate(ReadOnlyConnection host) {
        host.readings().forget(new FactsOf(host));
    }

    private static HostFacts read(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        CommandResult output = host.query(COMMAND);
        output.requireSuccess("cannot detect the host's operating system");
        return parse(output.stdout());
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
            host.readings().keep(new FactsOf(host), of(snapshot));
        }
    }

    /** Parses the output of {@link #COMMAND}. */
    public static HostFacts parse(String output) {
        Map<String, String> facts = new TreeMap<>();
        output.lines().forEach(line -> {
            int separatorIndex = line.indexOf('=');
            if (separatorIndex > 0) {
                facts.put(
                        line.substring(0, separatorIndex),
                        line.substring(separatorIndex + 1).strip());
            }
        });
        return new HostFacts(
                facts.getOrDefault("system", ""),
                facts.getOrDefault("version", ""),
                facts.getOrDefault("codename", ""),
                facts.getOrDefault("architecture", ""),
                facts.getOrDefault("init", ""),
                (int) parseNumber(facts.getOrDefault("cgroups", "")),
                facts.getOrDefault("packages", ""),
                facts.getOrDefault("kernel", ""),
                parseNumber(facts.getOrDefault("memory", "")) * 1024,
                (int) parseNumber(facts.getOrDefault("cpus", "")),
                facts.containsKey("ip_vs"),
                facts.containsKey("cloud_init"));
    }

    private static long parseNumber(String text) {
        return text.matches("\\d{1,15}") ? Long.parseLong(text) : 0;
    }
}
