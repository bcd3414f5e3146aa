package io.skep.provision.doctor;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.daemon.Rootless;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One look at a host. Needs nothing there but a shell, coreutils and iproute2; what is missing is not told. An engine that is not running is not
 * asked: that would start it, through its socket.
 */
public final class HostInspector {

    private static final Pattern CLOCK = Pattern.compile("(?m)^clock (\\d{10,16})$");

    /** The engine's words stand last: they may be of several lines. */
    private static final String INFO = """
            root {{.DockerRootDir}}
            engine {{.ServerVersion}}
            node {{.Swarm.NodeAddr}}
            swarm {{.Swarm.LocalNodeState}} {{.Swarm.Error}}""";

    private static final String SCRIPT = """
            echo "clock $(date +%%s%%3N)"
            info=
            if %s; then
              info=$(timeout 20 docker info --format '%s' 2> /dev/null | head -n 4)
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
            echo "kernel $(uname -r)"
            device=$(ip -4 route show default | sed -n 's/.* dev \\([^ ]*\\).*/\\1/p' | head -n 1)
            echo "mtu $(cat "/sys/class/net/$device/mtu" 2> /dev/null)"
            has() {
              [ -d "/sys/module/$1" ] || [ -e "/proc/net/$1" ] || grep -qw "$1" /proc/filesystems || modprobe -nq "$1" 2> /dev/null
            }
            for module in overlay vxlan ip_vs; do has "$module" || echo "missing $module"; done
            timeout 5 getent ahosts registry-1.docker.io > /dev/null || echo "names no"
            ip -4 route show | sed 's/^/route /'
            ip -o -4 addr show | sed 's/.* inet \\([^ ]*\\).*/address \\1/'
            """.formatted(Rootless.ASKABLE, INFO);

    private static final Duration LIMIT = Duration.ofSeconds(40);

    /** The look as it is sent; a folder may follow it. */
    static final Command COMMAND = Command.reading("sh", "-c", SCRIPT).within(LIMIT);

    private HostInspector() {}

    /** The look at a host whose engine is to keep its files in a folder, which need not be there yet; empty where nobody says in which. */
    static Command command(String root) {
        return root.isEmpty()
                ? COMMAND
                : Command.reading("sh", "-c", SCRIPT, "sh", root).within(LIMIT);
    }

    /** Looks; {@code now} is this machine's clock. Its disk is looked at where the engine keeps its files or, by its settings, would. */
    public static HostInspection at(ReadOnlyConnection host, Supplier<Instant> now) throws RemoteException, InterruptedException {
        return at(host, "", now);
    }

    /** The same, where it is known in which folder the engine is to keep its files: see {@link HostRequirements#dataRoot}. */
    public static HostInspection at(ReadOnlyConnection host, String root, Supplier<Instant> now)
            throws RemoteException, InterruptedException {
        Instant before = now.get();
        CommandResult output = host.look(command(root));
        Instant after = now.get();
        return HostInspection.parse(output.out(), skew(output.out(), before, after));
    }

    /** Its clock was read somewhere between the two moments: within them there is no skew. */
    private static Duration skew(String printed, Instant before, Instant after) {
        Matcher clock = CLOCK.matcher(printed);
        Optional<Instant> there =
                clock.find() ? Optional.of(Instant.ofEpochMilli(Long.parseLong(clock.group(1)))) : Optional.empty();
        if (there.isEmpty()) {
            return Duration.ZERO;
        } else if (there.get().isBefore(before)) {
            return Duration.between(before, there.get());
        }
        return there.get().isAfter(after) ? Duration.between(after, there.get()) : Duration.ZERO;
    }
}
