package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import java.time.Duration;

/**
 * The service of a {@link Rootless} engine: a unit of the user's own systemd, where Docker's tool puts it too. Whatever lies in the user's home is
 * written as the user, never by root. See systemd.unit(5), tmpfiles.d(5), subuid(5), and loginctl(1) on lingering.
 */
public final class RootlessService {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Where the engine finds its programs: Debian keeps Docker's script apart. */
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

    /** Given {@code $user}: where that one's files are, and {@code $own}, the words that run a program as the user. */
    private static final String PLACES = """
            cd /
            uid=$(id -u "$user")
            home=$(getent passwd "$user" | cut -d : -f 6)
            unit=$home/.config/systemd/user/docker.service
            settings=$home/.config/docker/daemon.json
            own="runuser -u $user -- env XDG_RUNTIME_DIR=/run/user/$uid"
            """;

    private static final String MARKED = "user=$(cat " + Rootless.MARK + ")\n" + PLACES;

    /** The environment is kept where root's engine has it, and only root reads it there: the user gets a copy. */
    private static final Command RESTART = Command.changing("sh", "-c", MARKED + """
            systemctl start "user@$uid.service" || exit 1
            cat %s 2> /dev/null | $own sh -c 'umask 077; mkdir -p "$1" && cat > "$1/skep.conf"' sh "$unit.d" || exit 1
            $own systemctl --user daemon-reload
            $own systemctl --user reset-failed docker.service 2> /dev/null
            timeout 180 $own systemctl --user restart docker.service || exit 1
            """.formatted(EngineFiles.DROP_IN))
            .within(PATIENCE);

    private static final Command RELOAD =
            EngineService.reloading(MARKED + "$own systemctl --user reload docker.service");

    private static final Command STOP =
            Command.changing("sh", "-c", MARKED + "$own systemctl --user stop docker.service\n");

    /** Docker's script shows each of its lines as it runs them, behind a plus. */
    private static final Command JOURNAL = Command.reading("sh", "-c", MARKED + """
            journalctl "_UID=$uid" _SYSTEMD_USER_UNIT=docker.service -n 200 --no-pager -o cat | grep -v '^+' | tail -n 60
            """);

    /** Reads which programs it needs and does not find, a line each. */
    public static final Command MISSING = Command.reading("sh", "-c", """
            PATH=%s
            for program in dockerd-rootless.sh rootlesskit slirp4netns newuidmap runuser; do
              command -v $program > /dev/null || echo "$program is missing"
            done
            """.formatted(PATH));

    public static final ServiceControl CONTROL = new ServiceControl(RESTART, RESTART, RELOAD, STOP, JOURNAL);

    /** Stops the user's engine and leaves the way free for root's; its images and volumes stay, and so does the user's lingering. */
    public static final Command LEAVE =
            Command.changing("sh", "-c", """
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
            """.formatted(Rootless.MARK, PLACES)).within(PATIENCE);

    private RootlessService() {}

    /** Reads what keeps an engine from running as a user, a line each; nothing where all is well. */
    public static Command hindrances(String user) {
        return Command.reading("sh", "-c", """
                user=$1
                id "$user" > /dev/null 2>&1 || { echo "there is no user $user"; exit 0; }
                %s\
                [ -d "$home" ] || echo "$user has no home"
                [ "$(systemctl show -p LoadState --value systemd-logind.service)" = loaded ] ||
                  echo 'systemd-logind is missing or masked, which keeps services of users running'
                [ -c /dev/net/tun ] || echo 'there is no /dev/net/tun'
                [ ! -e "$unit" ] || $own grep -q '^# Written by skep' "$unit" || echo "$user has an engine already, $unit"
                [ ! -e "$settings" ] || [ "$(readlink "$settings")" = %s ] || echo "$user has settings of an engine already, $settings"
                """.formatted(PLACES, EngineFiles.DAEMON), "sh", user);
    }

    /** Stops root's engine and makes everything ready for a user's, which is not started. The file that names the user comes last. */
    public static Command enter(String user) {
        return Command.changing("sh", "-c", """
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
                """.formatted(PLACES, Rootless.MARK, EngineFiles.DAEMON), "sh", UNIT, user)
                .within(PATIENCE);
    }

    /** Makes a data root for the user where there is none. Root does so only below folders that are all its own: in others a link could lead it astray. */
    public static Command making(String dataRoot) {
        return Command.changing("sh", "-c", MARKED + """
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
