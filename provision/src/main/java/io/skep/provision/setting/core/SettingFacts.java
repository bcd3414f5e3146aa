package io.skep.provision.setting.core;

import io.skep.plans.remote.Scripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a host printed for one setting. The line {@code =init systemd} is a fact with the name {@code init}. A fact about a path or a
 * unit has that key and a tab before its value, as in {@code =fingerprint /etc/motd<tab>none}.
 *
 * @param status the exit status of the setting's calls
 * @param values the values of each name
 * @param output the other lines, which are for the user
 */
public record SettingFacts(int status, Map<String, List<String>> values, List<String> output) {

    static final String END = "=end ";

    /**
     * The state of a unit.
     *
     * @param boots whether it starts at boot
     * @param fixed whether it cannot be enabled or disabled
     * @param brief whether it ends by design, as a oneshot service does
     */
    public record Unit(boolean loaded, boolean active, boolean boots, boolean masked, boolean fixed, boolean brief) {}

    /**
     * Splits a script's output into the facts of each setting. Output after the last end marker is
     * incomplete, and is dropped.
     */
    public static List<SettingFacts> parse(String stdout) {
        List<SettingFacts> all = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (String line : stdout.split("\n", -1)) {
            if (line.matches(END + "\\d+")) {
                all.add(new SettingFacts(
                        Integer.parseInt(line.substring(END.length())),
                        Scripts.answers(lines.stream()),
                        lines.stream().filter(SettingFacts::isOutput).toList()));
                lines.clear();
            } else {
                lines.add(line);
            }
        }
        return all;
    }

    /** Returns whether a line is for the user to read. */
    public static boolean isOutput(String line) {
        return !line.isBlank() && !Scripts.isAnswer(line);
    }

    public List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    public List<String> all(String name, String key) {
        return all(name).stream()
                .filter(value -> value.startsWith(key + "\t"))
                .map(value -> value.substring(key.length() + 1))
                .toList();
    }

    public Optional<String> first(String name) {
        return all(name).stream().findFirst();
    }

    public Optional<String> first(String name, String key) {
        return all(name, key).stream().findFirst();
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public boolean has(String name, String key) {
        return first(name, key).isPresent();
    }

    public boolean hasSystemd() {
        return all("init").contains("systemd");
    }

    public boolean isSimulated() {
        return has("simulated");
    }

    /** Returns what is at a path that the query named. A link is not followed. */
    public Optional<HostFile> file(String path) {
        return first("file", path)
                .map(status -> HostFile.parse(path, status, first("fingerprint", path), first("content", path)));
    }

    /** Returns a record to look at. {@link SettingChange#record} gives one to edit. */
    public UndoRecord record(String name) {
        return new UndoRecord(name, this, new SettingScript());
    }

    public Unit unit(String name) {
        Optional<String> state = first("unit", name);
        if (state.isEmpty()) {
            return new Unit(
                    /* loaded= */ false,
                    /* active= */ false,
                    /* boots= */ false,
                    /* masked= */ false,
                    /* fixed= */ false,
                    /* brief= */ false);
        }
        List<Boolean> flags =
                Stream.of(state.get().split(" ", -1)).map(Boolean::valueOf).toList();
        return new Unit(flags.get(0), flags.get(1), flags.get(2), flags.get(3), flags.get(4), flags.get(5));
    }

    @Override
    public String toString() {
        return "facts about " + values.keySet();
    }
}
