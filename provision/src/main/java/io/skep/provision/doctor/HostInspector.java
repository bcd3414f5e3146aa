package io.skep.provision.doctor;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.engine.daemon.Rootless;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects diagnostic data from a host with one read-only command. The host needs only a shell, coreutils and iproute2;
 * data from missing tools is omitted. A stopped engine is not queried, because socket activation would start it.
 */
public final class HostInspector {

    private static final Pattern CLOCK = Pattern.compile("(?m)^clock (\\d{1,12})$");

    /** The swarm error comes last because it can span several lines. */
    private static final String INFO_FORMAT = """
            root {{.DockerRootDir}}
            store {{.DriverStatus}}
            security {{.SecurityOptions}}
            engine {{.ServerVersion}}
            node {{.Swarm.NodeAddr}}
            swarm {{.Swarm.LocalNodeState}} {{.Swarm.Error}}""";

    private static final String SCRIPT = TimeLimits.scaleScript("""
            echo "clock $(date +%%s)"
            info=
            if %s; then
              info=$(timeout 20 docker info --format '%s' 2> /dev/null | head -n 6)
            fi
            printf '%%s\\n' "$info"
            used=$(printf '%%s\\n' "$info" | sed -n 's/^root //p')
            root=${1:-$used}
            [ -n "$root" ] || root=$(sed -n 's/.*"data-root" *: *"\\([^"]*\\)".*/\\1/p' /etc/docker/daemon.json 2> /dev/null | head -n 1)
            root=${root:-/var/lib/docker}
            while [ ! -d "$root" ]; do root=$(dirname "$root"); done
            disk=$(df -Pk "$root" | tail -n 1 | tr -s ' ')
            echo "disk $(echo "$disk" | cut -d ' ' -f 4)"
            echo "inodes $(stat -f -c '%%d' "$root")"
            echo "all_inodes $(stat -f -c '%%c' "$root")"
            if [ "$root" != "$used" ]; then
              mount=$(echo "$disk" | cut -d ' ' -f 6-)
              type=$(grep -F " $mount " /proc/mounts | tail -n 1 | cut -d ' ' -f 3)
              if [ "$type" = xfs ] && xfs_info "$mount" 2> /dev/null | grep -q 'ftype=0'; then type='xfs ftype=0'; fi
              echo "type $type"
            fi
            if printf '%%s\\n' "$info" | grep -q '^store .*io.containerd.snapshotter' && [ ! -d "$used/containerd/daemon" ]; then
              images=$(sed -n 's/^root *= *.\\(\\/[^"'"'"']*\\).*/\\1/p' /etc/containerd/config.toml 2> /dev/null | head -n 1)
              images=${images:-/var/lib/containerd}
              other=$(df -Pk "$images" 2> /dev/null | tail -n 1 | tr -s ' ')
              if [ -n "$other" ] && [ "${other##* }" != "${disk##* }" ]; then
                echo "images $images"
                echo "images_disk $(echo "$other" | cut -d ' ' -f 4)"
              fi
            fi
            if [ -d /sys/kernel/security/apparmor ]; then
              printf '%%s\\n' "$info" | grep '^security ' | grep -qvE 'name=(apparmor|rootless)' && echo "apparmor unused"
            fi
            echo "kernel $(uname -r)"
            node=$(printf '%%s\\n' "$info" | sed -n 's/^node //p')
            device=$(ip -o addr show | grep -F " ${node:-none}/" | head -n 1 | tr -s ' ' | cut -d ' ' -f 2)
            [ -n "$device" ] || device=$(ip -4 route show default | sed -n 's/.* dev \\([^ ]*\\).*/\\1/p' | head -n 1)
            echo "mtu $(cat "/sys/class/net/$device/mtu" 2> /dev/null)"
            has() {
              [ -d "/sys/module/$1" ] || [ -e "/proc/net/$1" ] || grep -qw "$1" /proc/filesystems || modprobe -nq "$1" 2> /dev/null ||
                grep -qs "/$1[.]ko" "/lib/modules/$(uname -r)/modules.dep" # BusyBox's modprobe has no -n
            }
            for module in overlay vxlan ip_vs; do has "$module" || echo "missing $module"; done
            [ $# = 0 ] || shift
            for name in "$@"; do { timeout 5 getent ahosts "$name" > /dev/null || echo "unresolved $name"; } & done
            wait
            ip -4 route show | sed 's/^/route /'
            ip -o -4 addr show | sed 's/.* inet \\([^ ]*\\).*/address \\1/'
            """).formatted(Rootless.SAFE_TO_QUERY, INFO_FORMAT);

    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /** The inspection command. A data root may be appended as an argument, and after it the names of registries. */
    static final Command COMMAND = Command.readOnly("sh", "-c", SCRIPT).withTimeout(TIMEOUT);

    private HostInspector() {}

    static Command command(String dataRoot, Collection<String> registries) {
        List<String> arguments = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh", dataRoot));
        arguments.addAll(registries);
        return Command.readOnly(arguments.toArray(String[]::new)).withTimeout(TIMEOUT);
    }

    /**
     * Inspects a host.
     *
     * @param dataRoot where to measure the disk, which does not have to exist yet; if empty, at the data root that the
     *     engine uses or is configured to use
     * @param registries the names to resolve. See {@link RequiredRegistries}
     * @param now the local clock
     */
    public static HostInspection inspect(
            ReadOnlyConnection host, String dataRoot, Collection<String> registries, Supplier<Instant> now)
            throws RemoteException, InterruptedException {
        Instant before = now.get();
        CommandResult output = host.query(command(dataRoot, registries));
        Instant after = now.get();
        return HostInspection.parse(
                output.stdout(),
                clockSkew(
                        output.stdout(),
                        before.truncatedTo(ChronoUnit.SECONDS),
                        after.truncatedTo(ChronoUnit.SECONDS)));
    }

    /**
     * Returns the host's clock skew. The host read its clock between {@code before} and {@code after}, so any time in
     * that interval counts as zero skew. It reports whole seconds, because fractions differ among implementations of
     * {@code date}.
     */
    private static Duration clockSkew(String output, Instant before, Instant after) {
        Matcher clockLine = CLOCK.matcher(output);
        Optional<Instant> hostTime = clockLine.find()
                ? Optional.of(Instant.ofEpochSecond(Long.parseLong(clockLine.group(1))))
                : Optional.empty();
        if (hostTime.isEmpty()) {
            return Duration.ZERO;
        } else if (hostTime.get().isBefore(before)) {
            return Duration.between(before, hostTime.get());
        }
        return hostTime.get().isAfter(after) ? Duration.between(after, hostTime.get()) : Duration.ZERO;
    }
}
