package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads YAML 1.2 (core schema) with source positions. Reports at most one syntax error, but every duplicate key and
 * invalid template.
 */
final class YamlReader {
    private static final String ENTRY_SYNTAX_HINT = "Write each entry as \"key: value\", with a space after the colon.";
    private static final Map<String, String> EXPLANATIONS = explanations();

    private YamlReader() {}

    static Document read(SourceFile source, Diagnostics diagnostics) {
        SourceRange fileRange = source.range(0, source.text().length());
        Body body = new Body(List.of(), List.of(), fileRange);
        CodePoints offsets = new CodePoints(source.text());
        YamlTree tree = null;
        try {
            tree = new YamlTree(source, offsets, diagnostics);
            body = MappingEntries.toBody(tree.root(), fileRange, diagnostics);
        } catch (MarkedYamlEngineException e) {
            diagnostics.error("Invalid YAML", explain(e, source), errorRange(e, source, offsets));
        } catch (ReaderException e) {
            int offset = offsets.charOffset(e.getPosition());
            diagnostics.error(
                    "Invalid YAML",
                    "The character U+%04X is not allowed in a YAML file.".formatted(e.getCodePoint()),
                    source.range(offset, Math.min(offset + 1, source.text().length())));
        } catch (YamlEngineException e) {
            // Some parser errors carry no position, so use that of the last event.
            int offset = tree == null ? 0 : tree.lastOffset();
            diagnostics.error(
                    "Invalid YAML",
                    "The YAML after this point cannot be parsed. Check the indentation and the quotes.",
                    source.range(offset, offset));
        } catch (YamlComposer.YamlRejectedException e) {
            return new Document(source, body);
        }
        return new Document(source, body);
    }

    /** Translates one of the YAML parser's errors for the user. */
    private static String explain(MarkedYamlEngineException exception, SourceFile source) {
        int line = exception.getProblemMark().map(Mark::getLine).orElse(0) + 1;
        if (line <= source.lineCount() && indentHasTab(source.line(line))) {
            return "This line is indented with a tab. YAML allows only spaces for indentation.";
        }
        String parserMessage = exception.getProblem();
        if (parserMessage.contains("mapping values are not allowed here") && isMissingColon(source, line - 1)) {
            return "The key on line " + (line - 1) + " is not followed by a colon. " + ENTRY_SYNTAX_HINT;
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
