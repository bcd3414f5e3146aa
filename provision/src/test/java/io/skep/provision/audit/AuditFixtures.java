package io.skep.provision.audit;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds {@link AuditFacts} from abbreviated probe output, in which semicolons separate lines and single quotes stand
 * for double quotes. The engine is running unless the output says otherwise.
 */
final class AuditFixtures {

    private static final String VERSION_FIELD = "\"version\":\"28.5.2\"";

    private AuditFixtures() {}

    static AuditFacts facts(String lines) {
        List<String> outputLines = Arrays.stream(lines.replace('\'', '"').split(";", -1))
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        boolean hasInfoLine = outputLines.stream().anyMatch(line -> line.startsWith("info "));
        return AuditFacts.parse(outputLines.stream()
                        .map(line -> line.replaceFirst("^info \\{", "info {" + VERSION_FIELD + ","))
                        .collect(Collectors.joining("\n"))
                + (hasInfoLine ? "\n" : "\ninfo {" + VERSION_FIELD + "}\n"));
    }
}
