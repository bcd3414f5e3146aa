package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.facts.KeyedLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parts of an engine's setup that skep does not manage but must respect: dockerd's command-line flags, masked
 * units, and the link target, mode and owner of {@code daemon.json}.
 *
 * @param lines the output of {@link #COMMAND}, grouped by the first word of each line
 */
public record HostSetup(KeyedLines lines) {

    /**
     * Prints the setup. Unit files are read from disk, because skep reloads systemd before a restart. If there is no
     * unit yet, the command reads the drop-ins and environment files that a newly installed engine would use.
     */
    public static final Command COMMAND =
            Command.readOnly("sh", "-c", """
            show() { for file; do [ ! -f "$file" ] || { echo "# $file"; cat "$file"; echo; }; done; }
            if [ -e %1$s ]; then
              :
            elif unit=$(systemctl cat docker.service 2> /dev/null) && [ -d /run/systemd/system ]; then
              printf '%%s\\n' "$unit" | sed 's/^/unit /'
              show $(printf '%%s\\n' "$unit" | sed -n 's/^EnvironmentFile=-\\{0,1\\}//p') | sed 's/^/variable /'
            else
              [ ! -d /run/systemd/system ] || show /etc/systemd/system/docker.service.d/*.conf | sed 's/^/unit /'
              show /etc/default/docker /etc/conf.d/docker /etc/sysconfig/docker | sed 's/^/variable /'
            fi
            for name in docker.service docker.socket; do
              case $(systemctl is-enabled $name 2> /dev/null) in masked*) [ -e %1$s ] || echo "masked $name" ;; esac
            done
            if [ -L %2$s ] && { [ -f %2$s ] || [ ! -e %2$s ]; }; then readlink -f %2$s | sed 's/^/link /'; fi
            [ ! -f %2$s ] || { stat -L -c 'mode %%a' %2$s; stat -L -c 'owner %%u:%%g' %2$s; }
            """.formatted(Rootless.MARKER_FILE, EngineFiles.DAEMON_JSON));

    private static final Pattern HEADER = Pattern.compile("# (/\\S+)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?:export\\s+)?(\\w+)=(.*)");
    private static final Pattern ENVIRONMENT = Pattern.compile("\"(\\w+)=([^\"]*)\"|(\\w+)=(\"[^\"]*\"|'[^']*'|\\S*)");
    private static final Pattern FLAG =
            Pattern.compile("(?<![^\\s\"'])(--?[A-Za-z][\\w-]*)(?:(?:=|\\s+(?!-))[\"']?([^\\s\"']*))?");

    /**
     * A flag that dockerd is started with.
     *
     * @param value the flag's value, or empty if it has none
     * @param file the file that sets the flag
     */
    public record Flag(String name, String value, String file) {

        /** Returns the {@code daemon.json} key that is equivalent to this flag. */
        public String key() {
            return DaemonKeys.ofFlag(name);
        }
    }

    private record ConfigLine(String text, String file) {}

    public static HostSetup read(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return new HostSetup(KeyedLines.of(
                EngineFiles.requireSuccess(host.query(COMMAND)).stdout().lines()));
    }

    /** Returns the flags that the engine will start with once {@code files} are in place. */
    public List<Flag> flags(EngineFiles files) {
        Map<String, ConfigLine> variables = new TreeMap<>();
        // Find the unit's command line and its Environment variables. Without a unit, the command
        // line consists of the variables that the distributions' packages use.
        ConfigLine execStart = new ConfigLine("$DOCKER_OPTS $OPTIONS", "");
        for (ConfigLine line : logicalLines("unit")) {
            // Skip the drop-ins that the change rewrites or removes.
            boolean replaced = line.file().equals(EngineFiles.DROP_IN)
                    || (line.file().equals(TlsFiles.MACHINE_DROP_IN)
                            && files.tls().machineDropIn().isEmpty());
            if (!replaced && line.text().startsWith("ExecStart=")) {
                execStart = line;
            } else if (!replaced && line.text().startsWith("Environment=")) {
                ENVIRONMENT
                        .matcher(line.text().substring("Environment=".length()))
                        .results()
                        .forEach(match -> {
                            int nameGroup = match.group(1) == null ? 3 : 1;
                            variables.put(
                                    match.group(nameGroup), new ConfigLine(match.group(nameGroup + 1), line.file()));
                        });
            }
        }
        // Add the variables from environment files, which override those of the unit.
        for (ConfigLine line : logicalLines("variable")) {
            Matcher assignment = ASSIGNMENT.matcher(line.text());
            if (assignment.matches()) {
                variables.put(
                        assignment.group(1),
                        new ConfigLine(assignment.group(2).replaceFirst("\\s#.*", ""), line.file()));
            }
        }
        // Flags before dockerd's name belong to a wrapper, such as sh -c.
        ConfigLine command = new ConfigLine(execStart.text().replaceFirst("^.*?dockerd\\b", ""), execStart.file());
        // Collect the flags from the command line and from each variable that it mentions.
        Stream<ConfigLine> expanded = VARIABLE.matcher(command.text())
                .results()
                .flatMap(variable -> Optional.ofNullable(variables.get(variable.group(1))).stream());
        return Stream.concat(Stream.of(command), expanded)
                .flatMap(line -> FLAG.matcher(line.text())
                        .results()
                        .map(flag -> new Flag(flag.group(1), flag.group(2) == null ? "" : flag.group(2), line.file())))
                .toList();
    }

    /**
     * Returns the files under {@code /etc} that add to the engine's unit, except skep's drop-in for
     * {@link StartHooks}.
     */
    public List<String> customFiles() {
        return Stream.concat(logicalLines("unit").stream(), logicalLines("variable").stream())
                .filter(line -> !line.text().isEmpty() && line.file().startsWith("/etc/"))
                .map(ConfigLine::file)
                .filter(file -> !file.equals(StartHooks.DROP_IN))
                .distinct()
                .toList();
    }

    /** Returns the engine's masked units. */
    public List<String> maskedUnits() {
        return lines.all("masked");
    }

    /**
     * Replaces the content of {@code daemon.json}, preserving its mode and owner. If it is a symbolic link, the target
     * is written.
     *
     * @param hasSecret whether other users lose their access
     */
    void writeDaemonJson(Connection host, ObjectNode daemon, boolean hasSecret)
            throws RemoteException, InterruptedException {
        String path = lines.first("link").orElse(EngineFiles.DAEMON_JSON);
        String mode = hasSecret
                ? lines.first("mode").orElse("644").replaceFirst(".$", "0")
                : lines.first("mode").orElse("644");
        String owner = lines.first("owner").orElse("0:0");
        boolean hasDefaultMetadata = path.equals(EngineFiles.DAEMON_JSON) && mode.equals("644") && owner.equals("0:0");
        if (daemon.isEmpty() && hasDefaultMetadata) {
            EngineFiles.requireSuccess(host.run(Command.mutating("rm", "-f", path)));
            return;
        }
        host.upload(JsonValues.toBytes(daemon), path, "0".repeat(Math.max(0, 4 - mode.length())) + mode);
        if (!owner.equals("0:0")) {
            EngineFiles.requireSuccess(host.run(Command.mutating("chown", owner, path)));
        }
        if (mode.endsWith("0") && Rootless.readUser(host).isPresent()) {
            EngineFiles.requireSuccess(host.run(RootlessService.SHARE_SETTINGS));
        }
    }

    /** Returns the lines of one kind, each with its file. Comments are dropped and continuation lines are joined. */
    private List<ConfigLine> logicalLines(String kind) {
        List<ConfigLine> result = new ArrayList<>();
        String file = "";
        String continued = "";
        String previous = "";
        for (String raw : lines.all(kind)) {
            String text = raw.strip();
            Matcher header = HEADER.matcher(text);
            // A line "# PATH" at the start or after a blank line begins the next file.
            if (header.matches() && previous.isEmpty()) {
                file = header.group(1);
            } else if (!text.startsWith("#") && !text.startsWith(";")) {
                if (text.endsWith("\\")) {
                    continued += text.substring(0, text.length() - 1) + " ";
                } else {
                    result.add(new ConfigLine(continued + text, file));
                    continued = "";
                }
            }
            previous = text;
        }
        return result;
    }
}
