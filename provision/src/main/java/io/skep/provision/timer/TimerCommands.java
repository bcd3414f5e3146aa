package io.skep.provision.timer;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and changes a group of timers on a host: those whose names start with the same word. Each is a file that systemd
 * runs every minute, or else cron.
 */
record TimerCommands(String group) {

    static final String DIRECTORY = "/etc/skep/timers/";
    private static final String UNITS = "/etc/systemd/system/skep-";

    private static final String SCRIPT = """
            set -eu
            action=$1 group=$2 etc=/etc/skep/timers units=/etc/systemd/system
            shift 2
            if [ -d /run/systemd/system ]; then systemd=true; else systemd=false; fi
            service() {
              printf '%s\\n' '[Unit]' "Description=Timer $1 of skep" '[Service]' Type=oneshot "ExecStart=/bin/sh $etc/$1" \\
                "SyslogIdentifier=skep-$1" SyslogLevel=notice LogLevelMax=notice
            }
            timer() {
              printf '%s\\n' '[Unit]' "Description=Timer $1 of skep" '[Timer]' 'OnCalendar=*-*-* *:*:00 UTC' AccuracySec=1s \\
                '[Install]' WantedBy=timers.target
            }
            line() { echo "* * * * * /bin/sh $etc/$1 2>&1 | logger -t skep-$1"; }
            is_active() {
              if $systemd; then
                [ "$(service "$1"; timer "$1")" = "$(cat "$units/skep-$1.service" "$units/skep-$1.timer" 2> /dev/null)" ] &&
                  systemctl is-active --quiet "skep-$1.timer" && systemctl is-enabled --quiet "skep-$1.timer"
              else
                crontab -l 2> /dev/null | grep -qxF "$(line "$1")"
              fi
            }
            installed() {
              for file in "$etc/$group"* "$units/skep-$group"*.timer; do
                file_name=${file#"$etc/"}
                [ "$file_name" != "$file" ] || { file_name=${file#"$units/skep-"}; file_name=${file_name%.timer}; }
                [ ! -e "$file" ] || echo "$file_name"
              done | sort -u
            }
            if [ "$action" = read ]; then
              for program in awk flock timeout; do command -v $program > /dev/null || echo "missing $program"; done
              $systemd || pidof cron > /dev/null || pidof crond > /dev/null || echo 'missing scheduler'
              for name in $(installed); do
                if is_active "$name"; then active=active; else active=inactive; fi
                echo "$active $name $(sha256sum "$etc/$name" 2> /dev/null | cut -c 1-64)"
              done
              exit
            fi
            for name in $(installed); do
              case " $* " in *" $name "*) continue ;; esac
              # A backup may have moved the data aside. Under its lock, the script only puts that back.
              case $name in volume-*)
                if $systemd && [ -e "$units/skep-$name.service" ]; then systemctl stop "skep-$name.service"; fi
                mkdir -p "/run/skep-timers/$name"
                exec 9> "/run/skep-timers/$name/lock"
                timeout 30 flock 9 || { echo "$name is running. Wait until it has ended" >&2; exit 1; }
                [ ! -e "$etc/$name" ] || sh "$etc/$name" 9>&- > /dev/null || :
              esac
              if $systemd; then
                for unit in "skep-$name.timer" "skep-$name.service"; do
                  if [ -e "$units/$unit" ]; then systemctl stop "$unit"; fi
                  if systemctl is-failed --quiet "$unit"; then systemctl reset-failed "$unit"; fi
                done
                rm -f "$units/timers.target.wants/skep-$name.timer" "$units/skep-$name.service" "$units/skep-$name.timer"
              fi
              rm -rf "${etc:?}/$name" "/var/lib/skep/timers/$name" "/run/skep-timers/$name"
            done
            for name; do mkdir -p "/var/lib/skep/timers/$name"; done
            if $systemd; then
              for name; do service "$name" > "$units/skep-$name.service"; timer "$name" > "$units/skep-$name.timer"; done
              systemctl daemon-reload
              for name; do systemctl enable --quiet --now "skep-$name.timer"; done
            elif command -v crontab > /dev/null; then
              table=$(LC_ALL=C crontab -l 2>&1) ||
                case $table in *'no crontab'* | *'No such file'*) table= ;; *) echo "$table" >&2; exit 1 ;; esac
              {
                [ -z "$table" ] || printf '%s\\n' "$table" | grep -vF " $etc/$group" || :
                for name; do line "$name"; done
              } | crontab -
            elif [ $# -gt 0 ]; then
              echo 'crontab is not installed' >&2; exit 1
            fi
            """;

    /**
     * What a host has.
     *
     * @param digests the SHA-256 of each timer's file, by name; an empty string if only its units are left
     * @param obstacle why the host cannot run timers, as a sentence without its subject and its final period
     */
    record Installed(Map<String, String> digests, boolean active, Optional<String> obstacle) {}

    static String stateOf(String name) {
        return "/var/lib/skep/timers/" + name;
    }

    static Map<String, String> digestsOf(List<TimerScript> scripts) {
        return scripts.stream()
                .collect(Collectors.toMap(TimerScript::name, script -> digest(TimerFile.render(script))));
    }

    private static String digest(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }

    Installed read(ReadOnlyConnection connection, Address host) throws RemoteException, InterruptedException {
        Map<String, String> digests = new TreeMap<>();
        List<String> obstacles = new ArrayList<>();
        boolean active = true;
        for (String line :
                output(connection.query(readCommand()), host, "read").lines().toList()) {
            String[] words = line.split(" ", -1);
            if (line.equals("missing scheduler")) {
                obstacles.add("it has no systemd, and no cron daemon is running. Install and start cron");
            } else if (words[0].equals("missing")) {
                obstacles.add(words[1] + " is not installed. Install it");
            } else {
                digests.put(words[1], words[2]);
                active &= words[0].equals("active");
            }
        }
        return new Installed(
                digests, active, obstacles.stream().findFirst().map(cause -> "cannot run timers, because " + cause));
    }

    /** Makes these the only timers of the group. A file that is already right keeps its time of modification. */
    void install(Connection connection, Address host, List<TimerScript> scripts)
            throws RemoteException, InterruptedException {
        Installed installed = read(connection, host);
        if (!scripts.isEmpty() && installed.obstacle().isPresent()) {
            throw new UserError(host.label() + " " + installed.obstacle().get() + ", and run `skep apply` again");
        }
        for (TimerScript script : scripts) {
            String file = TimerFile.render(script);
            if (!digest(file).equals(installed.digests().get(script.name()))) {
                connection.upload(file.getBytes(StandardCharsets.UTF_8), DIRECTORY + script.name(), "0700");
            }
        }
        output(connection.run(setCommand(scripts.stream().map(TimerScript::name).toList())), host, "change");
    }

    Command readCommand() {
        return Command.readOnly("sh", "-c", SCRIPT, "sh", "read", group);
    }

    Command setCommand(List<String> names) {
        return Command.mutating(Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh", "set", group), names.stream())
                .toArray(String[]::new));
    }

    static String output(CommandResult result, Address host, String verb) throws RemoteException {
        if (!result.isSuccess()) {
            throw new RemoteException(
                    host.label() + ": cannot " + verb + " the timers: "
                            + result.stderr().strip(),
                    false);
        }
        return result.stdout();
    }

    /** Answers as a host with systemd would. Its timers never elapse. */
    Optional<CommandResult> simulate(Command command, SortedMap<String, String> files) {
        if (!command.line().contains("action=$1 group=$2")) {
            return Optional.empty();
        }
        List<String> names = files.keySet().stream()
                .filter(path -> path.startsWith(DIRECTORY + group))
                .map(path -> path.substring(DIRECTORY.length()))
                .toList();
        String set = setCommand(List.of()).line();
        if (command.line().startsWith(set)) {
            List<String> wanted = List.of(command.line().substring(set.length()).split(" ", -1));
            for (String name : names) {
                if (wanted.contains(name)) {
                    files.put(UNITS + name + ".timer", "");
                } else {
                    files.keySet()
                            .removeIf(path -> path.equals(DIRECTORY + name)
                                    || path.equals(UNITS + name + ".timer")
                                    || path.startsWith(stateOf(name) + "/"));
                }
            }
            return Optional.of(new CommandResult(0, "", ""));
        }
        String lines = names.stream()
                .map(name -> (files.containsKey(UNITS + name + ".timer") ? "active " : "inactive ") + name + " "
                        + digest(files.getOrDefault(DIRECTORY + name, "")) + "\n")
                .collect(Collectors.joining());
        return Optional.of(new CommandResult(0, lines, ""))
                .filter(_ -> command.line().equals(readCommand().line()));
    }
}
