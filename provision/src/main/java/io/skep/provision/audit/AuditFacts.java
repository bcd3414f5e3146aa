package io.skep.provision.audit;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.JsonValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The data that {@link AuditProbe} collected from a host for the CIS benchmark. Anything that the host did not report
 * is empty.
 *
 * @param info the running engine's {@code docker info}
 * @param settings the contents of daemon.json
 * @param arguments the engine's command-line arguments
 * @param places paths by logical name, such as {@code dockerd}, {@code docker.service} and {@code root} (the data root)
 * @param files the owner and mode of files, directories and sockets, by path
 * @param rules the auditd rules, in auditctl syntax
 * @param trusted the members of the docker group
 * @param apart whether the data root is on a separate file system
 * @param sockets the addresses on which the docker.socket unit listens
 * @param managers the local addresses that listen on the swarm management port
 * @param containers the running containers
 * @param networks the overlay networks known to the engine
 * @param shells the IDs of containers that run an SSH server
 * @param free the IDs of containers whose main process can gain new privileges, regardless of the current settings
 */
public record AuditFacts(
        Entries info,
        Entries settings,
        List<String> arguments,
        SortedMap<String, String> places,
        SortedMap<String, Owned> files,
        List<String> rules,
        List<String> trusted,
        boolean apart,
        List<String> sockets,
        List<String> managers,
        List<Entries> containers,
        List<Entries> networks,
        Set<String> shells,
        Set<String> free) {

    /** Maps dockerd's short flags to their long names. */
    private static final Map<String, String> SHORT = Map.of("-D", "--debug", "-H", "--host", "-l", "--log-level");

    /**
     * The mode and ownership of a file.
     *
     * @param owner the owner as {@code user:group}
     */
    public record Owned(int mode, String owner) {}

    /** Parses the output of {@link AuditProbe#COMMAND}. */
    static AuditFacts parse(String printed) {
        TreeMap<String, List<String>> lines = new TreeMap<>();
        printed.lines().forEach(line -> {
            String[] words = line.split(" ", 2);
            lines.computeIfAbsent(words[0], _ -> new ArrayList<>()).add(words.length == 2 ? words[1] : "");
        });
        return new AuditFacts(
                first(lines, "info"),
                first(lines, "daemon"),
                all(lines, "argument").stream().map(AuditFacts::inFull).toList(),
                parsePaths(all(lines, "place")),
                parseFiles(all(lines, "file")),
                all(lines, "rule"),
                all(lines, "trusted").stream()
                        .flatMap(members -> List.of(members.split(",", -1)).stream())
                        .filter(member -> !member.isBlank())
                        .toList(),
                lines.containsKey("apart"),
                all(lines, "socket"),
                all(lines, "managers"),
                all(lines, "container").stream().map(JsonValues::entries).toList(),
                all(lines, "network").stream().map(JsonValues::entries).toList(),
                new TreeSet<>(all(lines, "sshd")),
                new TreeSet<>(all(lines, "free")));
    }

    /** Returns whether an engine is running and responding. */
    boolean runs() {
        return Values.textOf(info, "version").filter(text -> !text.isEmpty()).isPresent();
    }

    /** Returns whether the engine is, or was, a swarm node: its swarm state is anything but inactive. */
    boolean inSwarm() {
        return Values.textOf(info, "swarm")
                .filter(state -> !state.equals("inactive"))
                .isPresent();
    }

    /** Returns whether the engine reports a security option with the given prefix, such as {@code name=seccomp}. */
    boolean guards(String beginning) {
        return Values.textsOf(info, "security").stream().anyMatch(each -> each.startsWith(beginning));
    }

    /** Resolves a logical name or a path to a path, or returns empty if the file does not exist. */
    Optional<String> path(String name) {
        return Optional.ofNullable(places.get(name))
                .or(() -> files.containsKey(name) ? Optional.of(name) : Optional.empty());
    }

    /** Returns the permissions of the file with the given logical name or path, or empty if it does not exist. */
    Optional<Owned> owned(String name) {
        return path(name).flatMap(path -> Optional.ofNullable(files.get(path)));
    }

    /** Returns an engine setting from daemon.json or from the command line, or empty if it is not set. */
    Optional<String> setting(String key) {
        return Values.textOf(settings, key).or(() -> said("--" + key).stream().findFirst());
    }

    /**
     * Returns whether a setting has a non-empty value in daemon.json or appears on the command line.
     *
     * @param flag the name of the command-line flag, which is singular for list settings
     */
    boolean sets(String key, String flag) {
        boolean written = switch (settings.get(key)) {
            case Value.Nothing _ -> false;
            case Items(List<Value> items) -> !items.isEmpty();
            case Entries inner -> !inner.entries().isEmpty();
            case Value.Text(String text) -> !text.isEmpty();
            case Value.Numeric _, Value.Bool _, Value.Unique _, Value.Later _, Value.Secret _, Value.Masked _ -> true;
        };
        return written || !said("--" + flag).isEmpty();
    }

    /**
     * Returns a flag's values from the command line, given as {@code --flag=value} or {@code --flag value}. A flag
     * without a value yields {@code true}.
     */
    List<String> said(String flag) {
        List<String> said = new ArrayList<>();
        for (int word = 0; word < arguments.size(); word++) {
            if (arguments.get(word).startsWith(flag + "=")) {
                said.add(arguments.get(word).substring(flag.length() + 1));
            } else if (arguments.get(word).equals(flag)) {
                boolean alone = (word + 1 == arguments.size())
                        || arguments.get(word + 1).startsWith("-");
                said.add(alone ? "true" : arguments.get(word + 1));
            }
        }
        return said;
    }

    /** Expands a short flag to its long form, for example {@code -Hfd://} to {@code --host=fd://}. */
    private static String inFull(String word) {
        String flag = word.substring(0, Math.min(2, word.length()));
        String rest = word.substring(flag.length()).replaceFirst("^=", "");
        return Optional.ofNullable(SHORT.get(flag))
                .map(name -> rest.isEmpty() ? name : name + "=" + rest)
                .orElse(word);
    }

    private static Entries first(SortedMap<String, List<String>> lines, String key) {
        return JsonValues.entries(lines.getOrDefault(key, List.of("")).getFirst());
    }

    private static List<String> all(SortedMap<String, List<String>> lines, String key) {
        return List.copyOf(lines.getOrDefault(key, List.of()));
    }

    private static SortedMap<String, String> parsePaths(List<String> lines) {
        TreeMap<String, String> places = new TreeMap<>();
        lines.stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> places.put(words[0], words[1]));
        return places;
    }

    private static SortedMap<String, Owned> parseFiles(List<String> lines) {
        TreeMap<String, Owned> files = new TreeMap<>();
        lines.stream()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3 && words[0].matches("[0-7]{1,5}"))
                .forEach(words -> files.put(words[2], new Owned(Integer.parseInt(words[0], 8), words[1])));
        return files;
    }
}
