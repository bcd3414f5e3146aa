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
 * What one look at a host told, for the benchmark; what it did not tell is empty.
 *
 * @param info what the running engine says of itself
 * @param settings what is in daemon.json
 * @param arguments the words of the engine's command line
 * @param places where things are, by name: {@code dockerd}, {@code docker.service}, {@code root}
 * @param files owner and mode of files, folders and sockets, by path
 * @param rules of the audit daemon, as auditctl takes them
 * @param trusted members of the group docker
 * @param apart whether the engine's files are on a file system of their own
 * @param sockets where its socket unit listens
 * @param managers where somebody listens for managers
 * @param containers that run
 * @param networks overlays that the engine knows
 * @param shells identifiers of containers, in which an SSH server runs
 * @param free identifiers of containers whose first program can get new privileges, whatever is set now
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

    /** Flags of the engine that may be written short, and their names. */
    private static final Map<String, String> SHORT = Map.of("-D", "--debug", "-H", "--host", "-l", "--log-level");

    /**
     * Whose a file is.
     *
     * @param owner {@code user:group}
     */
    public record Owned(int mode, String owner) {}

    /** Reads what {@link AuditProbe#COMMAND} printed. */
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
                places(all(lines, "place")),
                files(all(lines, "file")),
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

    /** Whether an engine answers. */
    boolean runs() {
        return Values.textOf(info, "version").filter(text -> !text.isEmpty()).isPresent();
    }

    /** Whether the engine is a node of a swarm, or was one. */
    boolean inSwarm() {
        return Values.textOf(info, "swarm")
                .filter(state -> !state.equals("inactive"))
                .isPresent();
    }

    /** Whether the engine names such a means of protection: {@code name=seccomp}. */
    boolean guards(String beginning) {
        return Values.textsOf(info, "security").stream().anyMatch(each -> each.startsWith(beginning));
    }

    /** Where a thing is, by its name or path; empty where it is not there. */
    Optional<String> path(String name) {
        return Optional.ofNullable(places.get(name))
                .or(() -> files.containsKey(name) ? Optional.of(name) : Optional.empty());
    }

    /** Whose a thing is, by its name or path; empty where it is not there. */
    Optional<Owned> owned(String name) {
        return path(name).flatMap(path -> Optional.ofNullable(files.get(path)));
    }

    /** A setting of the engine, from its file or its command line; empty where nobody set it. */
    Optional<String> setting(String key) {
        return Values.textOf(settings, key).or(() -> said("--" + key).stream().findFirst());
    }

    /**
     * Whether anything is set.
     *
     * @param flag its name on the command line, where lists are in the singular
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

    /** A flag's values on the command line, written behind it or as the next word; {@code true} for one without. */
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

    /** A word of the command line with its flag's long name: {@code --host=fd://} for {@code -Hfd://}. */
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

    private static SortedMap<String, String> places(List<String> lines) {
        TreeMap<String, String> places = new TreeMap<>();
        lines.stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> places.put(words[0], words[1]));
        return places;
    }

    private static SortedMap<String, Owned> files(List<String> lines) {
        TreeMap<String, Owned> files = new TreeMap<>();
        lines.stream()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3 && words[0].matches("[0-7]{1,5}"))
                .forEach(words -> files.put(words[2], new Owned(Integer.parseInt(words[0], 8), words[1])));
        return files;
    }
}
