package io.skep.plans.hcl.data;

import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.ScalarToken;
import org.snakeyaml.engine.v2.tokens.Token;

/** Feeds the YAML of users' files to the parser. */
public final class YamlInput {

    /** The parser copies a token once per buffer that it spans, so a small buffer makes long values quadratic. */
    private static final int MAX_BUFFER = 1 << 20;

    private static final int MAX_TOKENS = 6 * DataLimits.VALUES;
    private static final Pattern FLOW_DOCUMENT = Pattern.compile("\\s*+[{\\[]");

    private YamlInput() {}

    /** Returns the events of a text, with marks. Iterating throws the parser's exceptions. */
    public static Iterable<Event> events(String name, String text) {
        return new Parse(settings(name, text)).parseString(withoutSeparatingTabs(text));
    }

    /** YAML allows tabs between tokens, but the parser rejects them. Replaces those with spaces, so values and positions stay. */
    public static String withoutSeparatingTabs(String text) {
        if (text.indexOf('\t') < 0) {
            return text;
        }
        char[] result = withIndentingTabsOnly(text);
        CodePoints offsets = new CodePoints(text);
        LoadSettings settings = settings("", text);
        ScannerImpl scanner = new ScannerImpl(settings, new StreamReader(settings, new String(result)));
        int depth = 0;
        try {
            for (int count = 0; scanner.hasNext(); count++) {
                Token token = scanner.next();
                int start = offsets.charOf(token.getStartMark().orElseThrow().getIndex());
                if (token instanceof ScalarToken scalar) {
                    int end = offsets.charOf(scalar.getEndMark().orElseThrow().getIndex());
                    boolean block = scalar.getStyle() == ScalarStyle.LITERAL || scalar.getStyle() == ScalarStyle.FOLDED;
                    int from = block ? Math.min(endOfLine(text, start), end) : start;
                    text.getChars(from, end, result, from);
                }
                depth += switch (token.getTokenId()) {
                    case FlowMappingStart, FlowSequenceStart -> 1;
                    case FlowMappingEnd, FlowSequenceEnd -> -1;
                    default -> 0;
                };
                if (depth > DataLimits.DEPTH || count > MAX_TOKENS) {
                    // The text is past the limits of its reader, which must be able to refuse it quickly.
                    text.getChars(start, text.length(), result, start);
                    break;
                }
            }
        } catch (YamlEngineException invalid) {
            // The parser stops at the same place, and its caller reports the error.
            return new String(result);
        }
        return new String(result);
    }

    /** Keeps the tabs that indent content, which are an error outside a flow collection or a scalar. */
    private static char[] withIndentingTabsOnly(String text) {
        char[] result = text.replace('\t', ' ').toCharArray();
        if (FLOW_DOCUMENT.matcher(text).lookingAt()) {
            return result;
        }
        for (int line = 0; line < text.length(); line = endOfLine(text, line) + 1) {
            int content = line;
            while (content < result.length && result[content] == ' ') {
                content++;
            }
            if (content < result.length && "#\r\n".indexOf(result[content]) < 0) {
                text.getChars(line, content, result, line);
            }
        }
        return result;
    }

    private static int endOfLine(String text, int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }

    private static LoadSettings settings(String name, String text) {
        return LoadSettings.builder()
                .setLabel(name)
                .setUseMarks(true)
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.min(text.length() + 2, MAX_BUFFER))
                .build();
    }
}
