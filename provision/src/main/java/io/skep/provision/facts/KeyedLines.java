package io.skep.provision.facts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of a script that prints lines of the form {@code KEY VALUE}. A key alone has an empty value. */
public record KeyedLines(Map<String, List<String>> valuesByKey) {

    public static KeyedLines of(Stream<String> lines) {
        return new KeyedLines(lines.map(line -> line.split(" ", 2))
                .collect(Collectors.groupingBy(
                        fields -> fields[0],
                        Collectors.mapping(fields -> fields.length == 2 ? fields[1] : "", Collectors.toList()))));
    }

    public boolean has(String key) {
        return valuesByKey.containsKey(key);
    }

    public List<String> all(String key) {
        return valuesByKey.getOrDefault(key, List.of());
    }

    public Optional<String> first(String key) {
        return all(key).stream().findFirst();
    }

    /** Omits the values, because a host's files may hold credentials. */
    @Override
    public String toString() {
        return "KeyedLines" + valuesByKey.keySet();
    }
}
