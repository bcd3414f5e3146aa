package io.skep.plans.hcl.data;

import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/** Translates the YAML parser's errors into plain explanations and source ranges. */
final class YamlErrors {
    private static final String ENTRY = "Write each entry as \"key: value\", with a space after the colon.";

    private static final Map<String, String> EXPLANATIONS = explanations();

    private YamlErrors() {}

    static String explain(MarkedYamlEngineException problem, SourceFile source) {
        int line = problem.getProblemMark().map(Mark::getLine).orElse(0) + 1;
        if (line <= source.lineCount() && indentHasTab(source.line(line))) {
            return "This line is indented with a tab. YAML allows only spaces for indentation.";
        }
        String said = problem.getProblem();
        if (said.contains("mapping values are not allowed here") && lacksColon(source, line - 1)) {
            return "The key on line " + (line - 1) + " is not followed by a colon. " + ENTRY;
        }
        for (Map.Entry<String, String> each : EXPLANATIONS.entrySet()) {
            if (said.contains(each.getKey())) {
                return each.getValue() + opened(problem);
            }
        }
        return said.substring(0, 1).toUpperCase(Locale.ROOT) + said.substring(1) + "." + opened(problem);
    }

    static SourceRange place(MarkedYamlEngineException problem, SourceFile source, CodePoints offsets) {
        int start = problem.getProblemMark()
                .map(mark -> offsets.charOf(mark.getIndex()))
                .orElse(0);
        int length = source.text().length();
        boolean ends = start >= length || source.text().charAt(start) == '\n';
        return source.range(Math.min(start, length), ends ? Math.min(start, length) : start + 1);
    }

    private static String opened(MarkedYamlEngineException problem) {
        int line = problem.getProblemMark().map(Mark::getLine).orElse(0);
        return problem.getContextMark()
                .filter(mark -> mark.getLine() != line)
                .map(mark -> " The enclosing construct starts on line " + (mark.getLine() + 1) + ".")
                .orElse("");
    }

    private static boolean indentHasTab(String line) {
        int indent = line.length() - line.stripLeading().length();
        return line.substring(0, indent).indexOf('\t') >= 0;
    }

    private static boolean lacksColon(SourceFile source, int line) {
        if (line < 1) {
            return false;
        }
        String text = source.line(line).strip();
        return !text.isEmpty() && !text.startsWith("#") && !text.contains(":");
    }

    /** Maps fragments of the parser's messages to explanations. The first match wins. */
    private static Map<String, String> explanations() {
        Map<String, String> known = new LinkedHashMap<>();
        known.put(
                "mapping values are not allowed here",
                "A second \"key: value\" cannot start here. Put text that contains \": \" in quotes, or check the indentation.");
        known.put("could not find expected ':'", "A key above this line is not followed by a colon. " + ENTRY);
        known.put("expected ',' or ']'", "The list is missing a comma or its closing \"]\" before this point.");
        known.put("expected ',' or '}'", "The mapping is missing a comma or its closing \"}\" before this point.");
        known.put(
                "expected <block end>",
                "This line does not match the structure above it. Check its indentation, and that a colon follows each key.");
        known.put("found unexpected end of stream", "The file ends before the closing quote of a string.");
        known.put(
                "found unknown escape character",
                "This escape sequence is not valid. In double quotes, write \"\\\\\" for a backslash.");
        known.put(
                "'\\t(TAB)' that cannot start any token",
                "A tab is not allowed here. YAML allows only spaces for indentation.");
        known.put(
                "that cannot start any token",
                "An unquoted value cannot start with this character. Put the text in quotes.");
        known.put(
                "sequence entries are not allowed here",
                "A list item (\"- \") cannot start here. Put it on its own line.");
        known.put("but found '<stream end>'", "The file ends where a value or a closing bracket is expected.");
        known.put("undefined alias", "No anchor with that name is defined before this alias.");
        return known;
    }
}
