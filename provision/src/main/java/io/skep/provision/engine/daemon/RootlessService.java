package io.skep.provision.engine.daemon;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.Command;
import io.skep.plans.retry.TimeLimits;
import java.time.Duration;

/**
 * Provides the commands for the service of a {@link Rootless} engine. The service is a systemd user unit, in the same
 * location that Docker's setup tool uses. Files in the user's home directory are always written as the user, never as
 * root. See systemd.unit(5), tmpfiles.d(5), subuid(5), and loginctl(1) on lingering.
 */
public final class RootlessService {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The engine's search path. Debian installs Docker's rootless script in a separate directory. */
    private static final String PATH = EngineFiles.STATIC_BINARIES
            + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/usr/share/docker.io/contrib";

    private static final String UNIT = """
            # Written by skep; changes made here are lost.
            [Unit]
            Description=Docker Engine, rootless
            Wants=dbus.socket

            [Service]
            Type=notify
            NotifyAccess=all
            Environment=PATH=%s
            ExecStart=/usr/bin/env dockerd-rootless.sh
            ExecReload=/bin/kill -s HUP $MAINPID
            TimeoutStartSec=0
            Restart=always
            RestartSec=2
            Delegate=yes
            KillMode=mixed
            LimitNOFILE=infinity
            TasksMax=infinity

            [Install]
            WantedBy=default.target
            """.formatted(PATH);

    /**
     * A script prefix that expects the user's name in {@code $user}. It sets variables for the paths of the user's
     * files, and sets {@code $own} to a command prefix that runs a program as that user.
     */
    private static final String USER_VARIABLES = """
            cd /
            uid=$(id -u "$user")
            home=$(getent passwd "$user" | cut -d : -f 6)
            unit=$home/.config/systemd/user/docker.service
            settings=$home/.config/docker/daemon.json
            own="runuser -u $user -- env XDG_RUNTIME_DIR=/run/user/$uid"
            """;

    /** {@link #USER_VARIABLES} for the user that {@link Rootless#MARKER_FILE} names. */
    private static final String MARKER_USER_VARIABLES = "user=$(cat " + Rootless.MARKER_FILE + ")\n" + USER_VARIABLES;

    /** Lets the user's group read a {@code daemon.json} that is closed to other users. Follows {@link #USER_VARIABLES}. */
    private static final String SHARE = """
            [ ! -e %1$s ] || $own test -r %1$s || { chgrp "$(id -g "$user")" %1$s && chmod g+r %1$s; } || exit 1
            """.formatted(EngineFiles.DAEMON_JSON);

    public static final Command SHARE_SETTINGS = Command.mutating("sh", "-c", MARKER_USER_VARIABLES + SHARE);

    /**
     * Restarts the engine. The user gets a copy of the environment drop-in, because only root can read the original.
     */
    @RequiresEffect({Effect.RestartsEngine.class, Effect.StartsEngine.class})
    private static final Command RESTART = Command.mutating(
                    "sh",
                    "-c",
                    MARKER_USER_VARIABLES + SHARE + TimeLimits.scaleScript("""
            systemctl start "user@$uid.service" || exit 1
            cat %s 2> /dev/null | $own sh -c 'umask 077; mkdir -p "$1" && cat > "$1/skep.conf"' sh "$unit.d" || exit 1
            $own systemctl --user daemon-reload
            $own systemctl --user reset-failed docker.service 2> /dev/null
            timeout 180 $own systemctl --user restart docker.service || exit 1
            """).formatted(EngineFiles.DROP_IN))
            .withTimeout(TIMEOUT);

    private static final Command RELOAD =
            EngineService.reloadCommand(MARKER_USER_VARIABLES + "$own systemctl --user reload docker.service");

    @RequiresEffect({Effect.StopsEngine.class, Effect.RestartsEngine.class, Effect.StartsEngine.class})
    private static final Command STOP =
            Command.mutating("sh", "-c", MARKER_USER_VARIABLES + "$own systemctl --user stop docker.service\n");

    /** Prints the engine's log without the shell trace of Docker's script, whose lines start with a plus sign. */
    private static final Command JOURNAL = Command.readOnly("sh", "-c", MARKER_USER_VARIABLES + """
            journalctl "_UID=$uid" _SYSTEMD_USER_UNIT=docker.service -n 200 --no-pager -o cat | grep -v '^+' | tail -n 60
            """);

    /** Prints one line for each required program that is missing. */
    public static final Command FIND_MISSING_PROGRAMS = Command.readOnly("sh", "-c", """
            PATH=%s
            for program in dockerd-rootless.sh rootlesskit slirp4netns newuidmap runuser; do
              command -v $program > /dev/null || echo "$program is missing"
            done
            """.formatted(PATH));

    @WithoutEffect("only collects the commands, whose accessors are marked")
    public static final ServiceControl CONTROL = new ServiceControl(RESTART, RESTART, RELOAD, STOP, JOURNAL);

    /**
     * Stops the user's engine and allows root's engine to start again. The user's images and volumes are kept, and
     * systemd lingering stays enabled for the user.
     */
    @RequiresEffect({Effect.StopsEngine.class, Effect.RestartsEngine.class, Effect.StartsEngine.class})
    public static final Command DISABLE = Command.mutating(
                    "sh", "-c", """
            set -e
            [ -e %1$s ] || exit 0
            user=$(cat %1$s)
            if id "$user" > /dev/null 2>&1; then
            %2$s\
            [ ! -e "$unit" ] || ! systemctl is-active --quiet "user@$uid.service" || $own systemctl --user disable --now docker.service
            $own rm -f "$unit" "$unit.d/skep.conf" "$settings"
            fi
            rm -f /etc/systemd/system/docker.*.d/skep-rootless.conf /etc/systemd/system/user@*.service.d/skep-docker.conf
            rm -f /etc/tmpfiles.d/skep-docker.conf /run/docker.sock
            systemctl daemon-reload
            rm %1$s
            """.formatted(Rootless.MARKER_FILE, USER_VARIABLES))
            .withTimeout(TIMEOUT);

    private RootlessService() {}

    /** Returns a command that prints one line for each unmet prerequisite of running an engine as the user. */
    public static Command prerequisitesCommand(String user) {
        return Command.readOnly("sh", "-c", """
                user=$1
                id "$user" > /dev/null 2>&1 || { echo "there is no user $user"; exit 0; }
                %s\
                [ -d "$home" ] || echo "$user has no home"
                [ "$(systemctl show -p LoadState --value systemd-logind.service)" = loaded ] ||
                  echo 'systemd-logind is missing or masked, which keeps services of users running'
                [ -c /dev/net/tun ] || echo 'there is no /dev/net/tun'
                [ ! -e "$unit" ] || $own grep -q '^# Written by skep' "$unit" || echo "$user has an engine already, $unit"
                [ ! -e "$settings" ] || [ "$(readlink "$settings")" = %s ] || echo "$user has settings of an engine already, $settings"
                """.formatted(USER_VARIABLES, EngineFiles.DAEMON_JSON), "sh", user);
    }

    /**
     * Returns a command that stops root's engine and sets up the user's engine without starting it. The marker file is
     * written last.
     */
    @RequiresEffect({Effect.StopsEngine.class, Effect.RestartsEngine.class, Effect.StartsEngine.class})
    public static Command enableCommand(String user) {
        return Command.mutating(
                        "sh",
                        "-c",
                        """
                set -e
                user=$2
                %1$s\
                for ids in /etc/subuid /etc/subgid; do
                  touch $ids
                  if ! cut -d : -f 1 $ids | grep -qxF -e "$user" -e "$uid"; then
                    first=$(awk -F : 'BEGIN { end = 100000 } $2 + $3 > end { end = $2 + $3 } END { printf "%%.0f", end }' $ids)
                    echo "$user:$first:65536" >> $ids
                  fi
                done
                put() { mkdir -p "${1%%/*}"; printf "$2\\n" > "$1"; }
                for kind in service socket; do
                  put /etc/systemd/system/docker.$kind.d/skep-rootless.conf '[Unit]\\nConditionPathExists=!%2$s'
                done
                put "/etc/systemd/system/user@$uid.service.d/skep-docker.conf" '[Service]\\nDelegate=cpu cpuset io memory pids'
                systemctl daemon-reload
                loginctl enable-linger "$user"
                systemctl start "user@$uid.service"
                mkdir -p /etc/docker
                chmod a+x /etc/docker
                $own mkdir -p "${unit%%/*}" "${settings%%/*}"
                $own ln -sfn %3$s "$settings"
                printf %%s "$1" | $own tee "$unit" > /dev/null
                $own systemctl --user enable docker.service
                for name in docker.socket docker.service; do
                  [ "$(systemctl show -p LoadState --value $name)" != loaded ] || systemctl stop $name
                done
                put /etc/tmpfiles.d/skep-docker.conf "L+ /run/docker.sock - - - - /run/user/$uid/docker.sock"
                systemd-tmpfiles --create /etc/tmpfiles.d/skep-docker.conf
                put %2$s.new "$user"
                mv %2$s.new %2$s
                """.formatted(USER_VARIABLES, Rootless.MARKER_FILE, EngineFiles.DAEMON_JSON),
                        "sh",
                        UNIT,
                        user)
                .withTimeout(TIMEOUT);
    }

    /**
     * Returns a command that creates the user's data root if it is missing. Root creates it only if root owns every
     * parent directory, because otherwise a symbolic link could redirect the operation.
     */
    public static Command createDataRootCommand(String dataRoot) {
        return Command.mutating("sh", "-c", MARKER_USER_VARIABLES + """
                [ ! -e "$1" ] || exit 0
                $own mkdir -p -m 710 "$1" 2> /dev/null && exit 0
                above=$1
                while [ "$above" != / ] && [ "$above" != . ]; do
                  above=$(dirname "$above")
                  owner=$(stat -c %u "$above" 2> /dev/null) || continue
                  [ "$owner" = 0 ] || { echo "$user cannot make $1, and $above is not root's"; exit 1; }
                done
                mkdir -p "$(dirname "$1")" && mkdir -m 710 "$1" && chown -h "$user:" "$1"
                """, "sh", dataRoot);
    }
}
