package io.skep.provision.facts;

import io.skep.plans.remote.Command;
import java.util.Map;
import java.util.TreeMap;

/** Defines the command that collects {@link HostFacts} and parses its output. */
final class FactsReader {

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

    static final Command COMMAND = Command.readOnly("sh", "-c", SCRIPT);

    private FactsReader() {}

    static HostFacts parse(String output) {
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
