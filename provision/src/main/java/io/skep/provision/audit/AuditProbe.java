package io.skep.provision.audit;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.Rootless;
import java.time.Duration;

/**
 * Collects the data for all CIS controls from a host with one read-only command. The host needs only a shell and
 * coreutils; data from missing tools is omitted.
 *
 * <p>A stopped engine is not queried, because socket activation would start it. If the engine is running but does not
 * respond, the probe fails, because its containers cannot be audited. The environment variables of containers are never
 * read, because they contain secrets.
 */
public final class AuditProbe {

    private static final String INFO_FORMAT = """
            {"version":{{json .ServerVersion}},\
            "root":{{json .DockerRootDir}},\
            "driver":{{json .Driver}},\
            "logging":{{json .LoggingDriver}},\
            "security":{{json .SecurityOptions}},\
            "restore":{{json .LiveRestoreEnabled}},\
            "experimental":{{json .ExperimentalBuild}},\
            "swarm":{{json .Swarm.LocalNodeState}},\
            "manager":{{json .Swarm.ControlAvailable}},\
            "managers":{{json .Swarm.Managers}},\
            "trouble":{{json .Swarm.Error}},\
            "cluster":{{json .Swarm.Cluster}}}""";

    private static final String CONTAINER_FORMAT = """
            {"id":{{json .ID}},\
            "name":{{json .Name}},\
            "apparmor":{{json .AppArmorProfile}},\
            "user":{{json .Config.User}},\
            "health":{{if .State.Health}}true{{else}}false{{end}},\
            "mounts":{{json .Mounts}},\
            "networks":{{json .NetworkSettings.Networks}},\
            "ports":{{json .NetworkSettings.Ports}},\
            "host":{{json .HostConfig}}}""";

    private static final String SCRIPT = EngineFiles.FIND_STATIC_BINARIES
            + TimeLimits.scaleScript("""
            file() { [ ! -e "$1" ] || stat -L -c 'file %%a %%U:%%G %%n' "$1"; }
            place() { [ ! -e "$2" ] || { echo "place $1 $2"; file "$2"; }; }
            info=
            if %s; then
              info=$(timeout 20 docker info --format '%s' 2> /dev/null) || info=
              # Some clients succeed without an engine.
              case $info in '{"version":""'*) info= ;; esac
              if [ -z "$info" ] && pidof dockerd > /dev/null 2>&1; then
                echo 'its engine runs and does not answer' >&2
                exit 1
              fi
            fi
            root=$(printf '%%s\\n' "$info" | sed -n 's/.*"root":"\\([^"]*\\)".*/\\1/p')
            # Where users are mapped to others, that is a folder for them inside the engine's own.
            case $info in *'"name=userns'*) root=${root%%/*} ;; esac
            [ -d "$root" ] || root=/var/lib/docker
            place root "$root"
            if mountpoint -q "$root" 2> /dev/null; then echo apart; fi
            for program in dockerd containerd containerd-shim containerd-shim-runc-v1 containerd-shim-runc-v2 runc; do
              place $program "$(command -v $program)"
            done
            for unit in docker.service docker.socket; do
              place $unit "$(systemctl show -p FragmentPath $unit 2> /dev/null | cut -d = -f 2-)"
            done
            for path in /run/containerd /run/containerd/containerd.sock /run/docker.sock /etc/containerd/config.toml \\
              /etc/default/docker /etc/sysconfig/docker /etc/docker /sys/fs/selinux/enforce; do
              file $path
            done
            find /etc/docker ! -type d -exec stat -L -c 'file %%a %%U:%%G %%n' {} + 2> /dev/null
            if [ -s /etc/docker/daemon.json ]; then
              printf 'daemon '
              tr '\\n' ' ' < /etc/docker/daemon.json
              echo
            fi
            auditctl -l 2> /dev/null | sed -n 's/^ *-/rule -/p'
            getent group docker | sed 's/^.*:/trusted /'
            # The systemd of Amazon Linux 2 writes ListenStream= instead.
            systemctl show -p Listen docker.socket 2> /dev/null | sed -n 's/^Listen[A-Za-z]*=/socket /p'
            ss -ltn 2> /dev/null | tr -s ' ' | cut -d ' ' -f 4 | sed -n '/:2377$/s/^/managers /p'
            [ -n "$info" ] || exit 0
            printf 'info %%s\\n' "$info"
            if [ -s /run/docker.pid ]; then
              { tr '\\0' '\\n' < "/proc/$(cat /run/docker.pid)/cmdline"; } 2> /dev/null | sed 's/^/argument /'
            fi
            containers=$(docker ps -q --no-trunc) || exit 1
            if [ -n "$containers" ]; then
              # One that has ended since is no failure.
              docker inspect --type container --format 'container %s' $containers ||
                [ "$containers" != "$(docker ps -q --no-trunc)" ] || exit 1
              docker inspect --type container --format '{{.ID}} {{.State.Pid}}' $containers 2> /dev/null |
                while read -r id process; do
                  grep -q '^NoNewPrivs:.*0' "/proc/$process/status" 2> /dev/null && echo "free $id"
                done
            fi
            networks=$(docker network ls -q --filter driver=overlay) || exit 1
            [ -z "$networks" ] ||
              docker network inspect --format 'network {"name":{{json .Name}},"options":{{json .Options}}}' $networks 2> /dev/null
            for process in $(pidof sshd 2> /dev/null); do
              grep -oE '[0-9a-f]{64}' "/proc/$process/cgroup" 2> /dev/null
            done | sort -u | sed 's/^/sshd /'
            exit 0
            """).formatted(Rootless.SAFE_TO_QUERY, INFO_FORMAT, CONTAINER_FORMAT);

    /** The command that runs the probe on a host. */
    static final Command COMMAND = Command.readOnly("sh", "-c", SCRIPT).withTimeout(Duration.ofSeconds(90));

    private AuditProbe() {}

    /** Collects a host's audit data in one round trip. */
    public static AuditFacts collect(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        CommandResult result = host.query(COMMAND);
        result.requireSuccess("the audit script failed");
        return AuditFacts.parse(result.stdout());
    }
}
