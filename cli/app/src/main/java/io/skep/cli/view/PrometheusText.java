package io.skep.cli.view;

import io.skep.cli.terminal.ControlCharacters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects gauges and renders them in Prometheus's text exposition format, with the samples of each metric together. */
final class PrometheusText {

    private final List<String> commonLabels;
    private final Map<String, StringBuilder> metrics = new LinkedHashMap<>();

    /** Creates a document whose samples all have these labels, given as alternating names and values. */
    PrometheusText(String... commonLabels) {
        this.commonLabels = List.of(commonLabels);
    }

    /** Adds a sample. Its labels are alternating names and values. */
    void gauge(String name, String help, long value, String... labels) {
        List<String> all =
                Stream.concat(commonLabels.stream(), Stream.of(labels)).toList();
        String rendered = IntStream.range(0, all.size() / 2)
                .mapToObj(pair -> all.get(2 * pair) + "=\"" + escape(all.get(2 * pair + 1)) + "\"")
                .collect(Collectors.joining(",", "{", "}"));
        metrics.computeIfAbsent(
                        name, _ -> new StringBuilder("# HELP " + name + " " + help + "\n# TYPE " + name + " gauge\n"))
                .append(name + rendered + " " + value + "\n");
    }

    /** Adds a sample that is 1 or 0. */
    void flag(String name, String help, boolean value, String... labels) {
        gauge(name, help, value ? 1 : 0, labels);
    }

    /** Spells out control characters first. The output writer would do it last, with escapes that Prometheus rejects. */
    private static String escape(String value) {
        return Stream.of(value.split("\n", -1))
                .map(line ->
                        ControlCharacters.escape(line).replace("\\", "\\\\").replace("\"", "\\\""))
                .collect(Collectors.joining("\\n"));
    }

    /** Returns the document without its final newline. */
    String render() {
        return String.join("", metrics.values()).stripTrailing();
    }
}
