package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.PastedText;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/** Translates the YAML parser's errors for the user, in every kind of YAML file. They quote no value. */
public final class YamlErrors {
    private static final String ENTRY_SYNTAX_HINT = "Write each entry as \"key: value\", with a space after the colon.";
    private static final Map<String, String> EXPLANATIONS = explanations();

    /** Matches a key whose value has no quotes. */
    private static final Pattern PLAIN_VALUE = Pattern.compile(" *+(?:- ++)?([\\w.-]++): ++[^\"'].*:( .*)?");

    private YamlErrors() {}

    public static Diagnostic of(MarkedYamlEngineException exception, SourceFile source) {
        int line = Math.min(YamlInput.line(exception.getProblemMark()), source.lineCount());
        return fenceUpTo(source, line)
                .or(() -> YamlSpaces.upTo(source, line))
                .orElseGet(() -> Diagnostic.error(
                        "Invalid YAML",
                        explain(exception, source),
                        errorRange(exception, source, new CodePoints(source.text()))));
    }

    /** An indented fence on an earlier line may be part of a text. */
    private static Optional<Diagnostic> fenceUpTo(SourceFile source, int errorLine) {
        return IntStream.rangeClosed(1, errorLine)
                .filter(line -> PastedText.isFence(source.line(line)))
                .filter(line -> line == errorLine || !source.line(line).startsWith(" "))
                .mapToObj(line -> PastedText.fence(source, line))
                .findFirst();
    }

    private static String explain(MarkedYamlEngineException exception, SourceFile source) {
        int line = exception.getProblemMark().map(Mark::getLine).orElse(0) + 1;
        if (line <= source.lineCount() && indentHasTab(source.line(line))) {
            return "This line is indented with a tab. YAML allows only spaces for indentation.";
        }
        String parserMessage = exception.getProblem();
        if (parserMessage.contains("mapping values are not allowed here") && isMissingColon(source, line - 1)) {
            return "The key on line " + (line - 1) + " is not followed by a colon. " + ENTRY_SYNTAX_HINT;
        }
        Matcher plain = PLAIN_VALUE.matcher(source.line(Math.min(line, source.lineCount())));
        if (parserMessage.contains("mapping values are not allowed here") && plain.matches()) {
            return "A value that contains \": \" or ends in a colon must be in quotes: `" + plain.group(1)
                    + ": \"...\"`";
        }
        for (Map.Entry<String, String> entry : EXPLANATIONS.entrySet()) {
            if (parserMessage.contains(entry.getKey())) {
                return entry.getValue() + contextHint(exception);
            }
        }
        return parserMessage.substring(0, 1).toUpperCase(Locale.ROOT) + parserMessage.substring(1) + "."
                + contextHint(exception);
    }

    private static SourceRange errorRange(MarkedYamlEngineException exception, SourceFile source, CodePoints offsets) {
        int start = exception
                .getProblemMark()
                .map(mark -> offsets.charOffset(mark.getIndex()))
                .orElse(0);
        int length = source.text().length();
        boolean atEndOfLine = start >= length || source.text().charAt(start) == '\n';
        return source.range(Math.min(start, length), atEndOfLine ? Math.min(start, length) : start + 1);
    }

    private static String contextHint(MarkedYamlEngineException exception) {
        int line = exception.getProblemMark().map(Mark::getLine).orElse(0);
        return exception
                .getContextMark()
                .filter(mark -> mark.getLine() != line)
                .map(mark -> " The enclosing construct starts on line " + (mark.getLine() + 1) + ".")
                .orElse("");
    }

    private static boolean indentHasTab(String line) {
        int indent = line.length() - line.stripLeading().length();
        return line.substring(0, indent).indexOf('\t') >= 0;
    }

    private static boolean isMissingColon(SourceFile source, int line) {
        if (line < 1) {
            return false;
        }
        String text = source.line(line).strip();
        return !text.isEmpty() && !text.startsWith("#") && !text.contains(":");
    }

    /** Maps fragments of the parser's messages to explanations. The first match wins. */
    private static Map<String, String> explanations() {
        Map<String, String> explanations = new LinkedHashMap<>();
        explanations.put(
                "mapping values are not allowed here",
                "A second \"key: value\" cannot start here. Put text that contains \": \" in quotes, or check the indentation.");
        explanations.put(
                "could not find expected ':'",
                "A key above this line is not followed by a colon. " + ENTRY_SYNTAX_HINT);
        explanations.put("expected ',' or ']'", "The list is missing a comma or its closing \"]\" before this point.");
        explanations.put(
                "expected ',' or '}'", "The mapping is missing a comma or its closing \"}\" before this point.");
        explanations.put(
                "expected <block end>",
                "This line does not match the structure above it. Check its indentation, and that a colon follows each key.");
        explanations.put("found unexpected end of stream", "The file ends before the closing quote of a string.");
        explanations.put(
                "found unknown escape character",
                "This escape sequence is not valid. In double quotes, write \"\\\\\" for a backslash.");
        explanations.put(
                "'\\t(TAB)' that cannot start any token",
                "A tab is not allowed here. YAML allows only spaces for indentation.");
        explanations.put(
                "that cannot start any token",
                "An unquoted value cannot start with this character. Put the text in quotes.");
        explanations.put(
                "sequence entries are not allowed here",
                "A list item (\"- \") cannot start here. Put it on its own line.");
        explanations.put("but found '<stream end>'", "The file ends where a value or a closing bracket is expected.");
        explanations.put("undefined alias", "No anchor with that name is defined before this alias.");
        return explanations;
    }
}
