package io.skep.plans.hcl.data;

import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.Schema;
import org.snakeyaml.engine.v2.tokens.ScalarToken;
import org.snakeyaml.engine.v2.tokens.Token;

/**
 * Configures and calls the YAML parser (SnakeYAML Engine); no other class does. Its methods throw the parser's
 * exceptions for invalid input.
 */
public final class YamlInput {

    /** The deepest nesting that {@link #load} and {@link #compose} accept. */
    public static final int MAX_DEPTH = DataLimits.MAX_DEPTH;

    /** Thrown when a document is nested more than {@link #MAX_DEPTH} levels deep. */
    public static final class NestingTooDeepException extends YamlEngineException {
        private static final long serialVersionUID = 1;

        private final int line;

        private NestingTooDeepException(int line) {
            super("nested more than " + MAX_DEPTH + " levels deep");
            this.line = line;
        }

        public int line() {
            return line;
        }
    }

    private static final int MAX_ALIASES = 1000;

    /**
     * The upper limit of the parser's buffer, which is otherwise as large as the text. The parser copies a token once
     * per buffer that it spans, so with a small buffer a long value would take quadratic time.
     */
    private static final int MAX_BUFFER = 1 << 20;

    private static final int MAX_TOKENS = 6 * DataLimits.MAX_VALUES;
    private static final Pattern FLOW_DOCUMENT = Pattern.compile("\\s*+[{\\[]");

    private YamlInput() {}

    /**
     * Returns the parser's events for a text, each with its source position. Iterating throws the parser's exceptions.
     */
    static Iterable<Event> events(String name, String text) {
        return new Parse(settings(name, text).build()).parseString(withoutSeparatingTabs(text));
    }

    /**
     * Reads one document into maps, lists and scalars. The YAML schema determines the types of the scalars. Duplicate
     * keys are an error.
     */
    public static @Nullable Object load(String text, Schema schema) {
        LoadSettings settings = settings("", text)
                .setSchema(schema)
                .setMaxAliasesForCollections(MAX_ALIASES)
                .setAllowDuplicateKeys(false)
                .setAllowRecursiveKeys(false)
                .build();
        return new Load(settings).loadFromString(prepare(text));
    }

    /**
     * Reads one document into nodes, keeping tags and positions. An alias yields the same node object as its anchor.
     * The number of aliases is not limited, so the caller must not copy the node for each alias.
     */
    public static Optional<Node> compose(String text) {
        LoadSettings settings = settings("", text)
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .build();
        return new Compose(settings).composeString(prepare(text));
    }

    /** Returns the 1-based line number of a parser position, or 1 if there is no position. */
    public static int line(Optional<Mark> mark) {
        return mark.map(position -> position.getLine() + 1).orElse(1);
    }

    /**
     * Checks the nesting depth and returns the text with tabs between tokens replaced. The depth is checked before
     * parsing because the parser builds its tree recursively.
     */
    private static String prepare(String text) {
        String prepared = withoutSeparatingTabs(text);
        int depth = 0;
        for (Event event : new Parse(settings("", text).build()).parseString(prepared)) {
            depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
            if (depth > MAX_DEPTH) {
                throw new NestingTooDeepException(line(event.getStartMark()));
            }
        }
        return prepared;
    }

    /**
     * Replaces tabs between tokens with spaces, preserving values and positions. YAML allows such tabs, but the parser
     * rejects them.
     */
    private static String withoutSeparatingTabs(String text) {
        if (text.indexOf('\t') < 0) {
            return text;
        }
        char[] result = withIndentingTabsOnly(text);
        CodePoints offsets = new CodePoints(text);
        LoadSettings settings = settings("", text).build();
        ScannerImpl scanner = new ScannerImpl(settings, new StreamReader(settings, new String(result)));
        int depth = 0;
        try {
            for (int count = 0; scanner.hasNext(); count++) {
                Token token = scanner.next();
                int start =
                        offsets.charOffset(token.getStartMark().orElseThrow().getIndex());
                if (token instanceof ScalarToken scalar) {
                    int end =
                            offsets.charOffset(scalar.getEndMark().orElseThrow().getIndex());
                    boolean isBlockScalar =
                            scalar.getStyle() == ScalarStyle.LITERAL || scalar.getStyle() == ScalarStyle.FOLDED;
                    int from = isBlockScalar ? Math.min(endOfLine(text, start), end) : start;
                    text.getChars(from, end, result, from);
                }
                depth += switch (token.getTokenId()) {
                    case FlowMappingStart, FlowSequenceStart -> 1;
                    case FlowMappingEnd, FlowSequenceEnd -> -1;
                    default -> 0;
                };
                if (depth > DataLimits.MAX_DEPTH || count > MAX_TOKENS) {
                    // The text exceeds the depth or size limit and will be rejected when it is parsed, so stop scanning
                    // here.
                    text.getChars(start, text.length(), result, start);
                    break;
                }
            }
        } catch (YamlEngineException e) {
            // The parser will fail at the same position, and its caller reports the error.
            return new String(result);
        }
        return new String(result);
    }

    /**
     * Replaces all tabs with spaces except those that indent content, which are an error outside a flow collection or a
     * scalar.
     */
    private static char[] withIndentingTabsOnly(String text) {
        char[] result = text.replace('\t', ' ').toCharArray();
        if (FLOW_DOCUMENT.matcher(text).lookingAt()) {
            return result;
        }
        for (int lineStart = 0; lineStart < text.length(); lineStart = endOfLine(text, lineStart) + 1) {
            int contentStart = lineStart;
            while (contentStart < result.length && result[contentStart] == ' ') {
                contentStart++;
            }
            if (contentStart < result.length && "#\r\n".indexOf(result[contentStart]) < 0) {
                text.getChars(lineStart, contentStart, result, lineStart);
            }
        }
        return result;
    }

    private static int endOfLine(String text, int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }

    private static LoadSettingsBuilder settings(String name, String text) {
        return LoadSettings.builder()
                .setLabel(name)
                .setUseMarks(true)
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.min(text.length() + 2, MAX_BUFFER));
    }
}
