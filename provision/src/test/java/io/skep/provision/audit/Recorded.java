package io.skep.provision.audit;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Looks as a host would print them, written short: lines between semicolons, with single quotes; an engine runs unless it says otherwise. */
final class Recorded {

    private static final String RUNS = "\"version\":\"28.5.2\"";

    private Recorded() {}

    static AuditFacts sight(String lines) {
        List<String> printed = Arrays.stream(lines.replace('\'', '"').split(";", -1))
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        boolean told = printed.stream().anyMatch(line -> line.startsWith("info "));
        return AuditFacts.parse(printed.stream()
                        .map(line -> line.replaceFirst("^info \\{", "info {" + RUNS + ","))
                        .collect(Collectors.joining("\n"))
                + (told ? "\n" : "\ninfo {" + RUNS + "}\n"));
    }
}
