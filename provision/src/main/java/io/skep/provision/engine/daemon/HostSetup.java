package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.spec.JsonValues;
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
 * What a host's owner has set up around the engine: how dockerd is started, and what kind of file {@code daemon.json} is.
 *
 * @param lines the output of {@link #COMMAND}, by the first word of each line
 */
public record HostSetup(Map<String, List<String>> lines) {

    /** Unit files are read from disk, because skep reloads systemd before a restart. Without a unit, it reads the files that packages will use. */
    public static final Command COMMAND = Command.reading("sh", "-c", """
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
            """.formatted(Rootless.MARK, EngineFiles.DAEMON));

    private static final Pattern HEADER = Pattern.compile("# (/\\S+)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?:export\\s+)?(\\w+)=(.*)");
    private static final Pattern ENVIRONMENT = Pattern.compile("\"(\\w+)=([^\"]*)\"|(\\w+)=(\"[^\"]*\"|'[^']*'|\\S*)");
    private static final Pattern FLAG =
            Pattern.compile("(?<![^\\s\"'])(--?[A-Za-z][\\w-]*)(?:(?:=|\\s+(?!-))[\"']?([^\\s\"']*))?");

    /**
     * A flag that dockerd is started with.
     *
     * @param value empty if it has none
     * @param file where it is set
     */
    public record Flag(String name, String value, String file) {

        /** The key of {@code daemon.json} that sets the same thing. */
        public String key() {
            return DaemonKeys.ofFlag(name);
        }
    }

    private record Line(String text, String file) {}

    public static HostSetup of(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return parse(EngineFiles.checked(host.look(COMMAND)).out());
    }

    static HostSetup parse(String printed) {
        Map<String, List<String>> lines = new TreeMap<>();
        printed.lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words ->
                        lines.computeIfAbsent(words[0], _ -> new ArrayList<>()).add(words[1]));
        return new HostSetup(lines);
    }

    /** The flags of the engine's next start, once {@code files} are in place. */
    public List<Flag> flags(EngineFiles files) {
        Map<String, Line> variables = new TreeMap<>();
        Line start = new Line("$DOCKER_OPTS $OPTIONS", "");
        for (Line line : joined("unit")) {
            boolean replaced = line.file().equals(EngineFiles.DROP_IN)
                    || (line.file().equals(TlsFiles.MACHINE)
                            && files.tls().machine().isEmpty());
            if (!replaced && line.text().startsWith("ExecStart=")) {
                start = line;
            } else if (!replaced && line.text().startsWith("Environment=")) {
                ENVIRONMENT
                        .matcher(line.text().substring("Environment=".length()))
                        .results()
                        .forEach(found -> {
                            int name = found.group(1) == null ? 3 : 1;
                            variables.put(found.group(name), new Line(found.group(name + 1), line.file()));
                        });
            }
        }
        for (Line line : joined("variable")) {
            Matcher assignment = ASSIGNMENT.matcher(line.text());
            if (assignment.matches()) {
                variables.put(
                        assignment.group(1), new Line(assignment.group(2).replaceFirst("\\s#.*", ""), line.file()));
            }
        }
        // Flags before dockerd's name belong to a wrapper, such as sh -c.
        Line command = new Line(start.text().replaceFirst("^.*?dockerd\\b", ""), start.file());
        Stream<Line> expanded = VARIABLE.matcher(command.text())
                .results()
                .flatMap(variable -> Optional.ofNullable(variables.get(variable.group(1))).stream());
        return Stream.concat(Stream.of(command), expanded)
                .flatMap(line -> FLAG.matcher(line.text())
                        .results()
                        .map(flag -> new Flag(flag.group(1), flag.group(2) == null ? "" : flag.group(2), line.file())))
                .toList();
    }

    /** The masked units of the engine. */
    public List<String> masked() {
        return all("masked");
    }

    /** Replaces the content of {@code daemon.json}. Its mode and owner stay, and a symbolic link is written through. */
    void writeDaemon(Connection host, ObjectNode daemon) throws RemoteException, InterruptedException {
        String path = first("link", EngineFiles.DAEMON);
        String mode = first("mode", "644");
        String owner = first("owner", "0:0");
        boolean ordinary = path.equals(EngineFiles.DAEMON) && mode.equals("644") && owner.equals("0:0");
        if (daemon.isEmpty() && ordinary) {
            EngineFiles.checked(host.run(Command.changing("rm", "-f", path)));
            return;
        }
        host.upload(JsonValues.file(daemon), path, "0".repeat(Math.max(0, 4 - mode.length())) + mode);
        if (!owner.equals("0:0")) {
            EngineFiles.checked(host.run(Command.changing("chown", owner, path)));
        }
    }

    /** The lines of a kind of file without comments, each with its file; continued lines are joined. */
    private List<Line> joined(String kind) {
        List<Line> joined = new ArrayList<>();
        String file = "";
        String begun = "";
        String previous = "";
        for (String raw : all(kind)) {
            String text = raw.strip();
            Matcher header = HEADER.matcher(text);
            if (header.matches() && previous.isEmpty()) {
                file = header.group(1);
            } else if (!text.startsWith("#") && !text.startsWith(";")) {
                if (text.endsWith("\\")) {
                    begun += text.substring(0, text.length() - 1) + " ";
                } else {
                    joined.add(new Line(begun + text, file));
                    begun = "";
                }
            }
            previous = text;
        }
        return joined;
    }

    private List<String> all(String kind) {
        return lines.getOrDefault(kind, List.of());
    }

    private String first(String kind, String otherwise) {
        return all(kind).stream().findFirst().orElse(otherwise);
    }

    /** Unit files may hold credentials. */
    @Override
    public String toString() {
        return "HostSetup" + lines.keySet();
    }
}
