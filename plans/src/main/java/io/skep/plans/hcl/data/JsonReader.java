package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.PastedText;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/**
 * Parses JSON (RFC 8259) into a syntax tree with source ranges. Reports at most one syntax error, but every invalid
 * template. Duplicate keys are kept, because HCL's JSON syntax allows them for blocks and only {@link DocumentReader}
 * knows which keys are blocks.
 */
final class JsonReader {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DataLimits.MAX_DEPTH)
                    .maxNumberLength(DataLimits.MAX_DIGITS)
                    .maxTokenCount(2L * DataLimits.MAX_VALUES)
                    .build())
            .build();

    /** The paths at which Terraform takes strings literally. A list of objects can stand for an object at each level. */
    private static final Pattern TERRAFORM_CONSTANT =
            Pattern.compile("(?s)(/\\d+)?/(variable|output)(/\\d+)?/[^/]+(/\\d+)?/(default|description)(/.*)?");

    private static final int UNICODE_ESCAPE_LENGTH = 6;

    private final SourceFile source;
    private final Diagnostics diagnostics;
    private final JsonParser parser;
    private final boolean hasTemplates;

    private JsonReader(SourceFile source, Diagnostics diagnostics, JsonParser parser, boolean hasTemplates) {
        this.hasTemplates = hasTemplates;
        this.source = source;
        this.diagnostics = diagnostics;
        this.parser = parser;
    }

    static Document read(SourceFile source, Diagnostics diagnostics) {
        return read(source, true, diagnostics);
    }

    static Document read(SourceFile source, boolean hasTemplates, Diagnostics diagnostics) {
        SourceRange fileRange = source.range(0, source.text().length());
        Body body = new Body(List.of(), List.of(), fileRange);
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), source.text())) {
            body = new JsonReader(source, diagnostics, parser, hasTemplates).readBody(fileRange);
        } catch (JacksonException e) {
            Diagnostics found = new Diagnostics();
            found.error("Invalid JSON", explain(e), rangeOf(e, source));
            PastedText.report(source, found, diagnostics);
        }
        return new Document(source, body);
    }

    private Body readBody(SourceRange fileRange) {
        if (parser.nextToken() == null) {
            return new Body(List.of(), List.of(), fileRange);
        }
        Expression root = readValue();
        if (parser.nextToken() != null) {
            diagnostics.error(
                    "Invalid JSON",
                    "Unexpected content after the end of the top-level JSON value.",
                    tokenRange(tokenStart() + 1));
        }
        return MappingEntries.toBody(root, fileRange, diagnostics);
    }

    private Expression readValue() {
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> readObject();
            case START_ARRAY -> readArray();
            case VALUE_STRING -> readString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readNumber();
            case VALUE_TRUE -> new Literal.Bool(true, tokenRange(tokenStart() + 4));
            case VALUE_FALSE -> new Literal.Bool(false, tokenRange(tokenStart() + 5));
            case VALUE_NULL -> new Literal.Null(tokenRange(tokenStart() + 4));
            case END_OBJECT, END_ARRAY, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE ->
                throw new IllegalStateException("Unexpected token at the start of a value: " + token);
        };
    }

    private Expression readObject() {
        int start = tokenStart();
        List<ObjectEntry> entries = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            Expression key = readString();
            parser.nextToken();
            Expression value = readValue();
            entries.add(new ObjectEntry(key, value, key.range().to(value.range())));
        }
        return new ObjectConstructor(entries, true, source.range(start, tokenStart() + 1));
    }

    private Expression readArray() {
        int start = tokenStart();
        List<Expression> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(readValue());
        }
        return new TupleConstructor(items, source.range(start, tokenStart() + 1));
    }

    private Expression readString() {
        int start = tokenStart();
        String value = parser.getString();
        int end = endOfString(start);
        SourceRange range = source.range(start, end);
        if (!hasTemplates || (range.isInTerraformFile() && value.contains("{") && isInConstant())) {
            return new Literal.Text(value, range);
        }
        boolean hasNoEscapes = end - start == value.length() + 2;
        SourceFragment fragment =
                hasNoEscapes ? SourceFragment.of(source, start + 1, end - 1) : escapedFragment(value, start + 1);
        return HclSyntax.parseDataString(fragment, range, diagnostics);
    }

    private boolean isInConstant() {
        return TERRAFORM_CONSTANT
                .matcher(parser.streamReadContext().pathAsPointer().toString())
                .matches();
    }

    /**
     * Maps a string that contains escape sequences back to the source. Each escape sequence yields one {@code char} of
     * the value.
     */
    private SourceFragment escapedFragment(String value, int start) {
        int[] offsets = new int[value.length() + 1];
        int offset = start;
        for (int index = 0; index < value.length(); index++) {
            offsets[index] = offset;
            boolean escape = source.text().charAt(offset) == '\\';
            offset += !escape ? 1 : source.text().charAt(offset + 1) == 'u' ? UNICODE_ESCAPE_LENGTH : 2;
        }
        offsets[value.length()] = offset;
        return new SourceFragment(value, (first, last) -> source.range(offsets[first], offsets[last]));
    }

    /**
     * Returns the offset after the closing quote. The parser has already validated the string, so that is the first
     * unescaped quote.
     */
    private int endOfString(int start) {
        int offset = start + 1;
        while (source.text().charAt(offset) != '"') {
            offset += source.text().charAt(offset) == '\\' ? 2 : 1;
        }
        return offset + 1;
    }

    private Expression readNumber() {
        String text = parser.getString();
        SourceRange range = tokenRange(tokenStart() + text.length());
        try {
            BigDecimal value = new BigDecimal(text);
            if (Math.abs((long) value.scale()) <= DataLimits.MAX_DIGITS) {
                return new Literal.Decimal(text, range);
            }
        } catch (NumberFormatException e) {
            return reportOutOfRange(range);
        }
        return reportOutOfRange(range);
    }

    private Expression reportOutOfRange(SourceRange range) {
        diagnostics.error("Number out of range", "The exponent must not exceed " + DataLimits.MAX_DIGITS + ".", range);
        return new Literal.Decimal("0", range);
    }

    private int tokenStart() {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    private SourceRange tokenRange(int end) {
        return source.range(tokenStart(), Math.min(end, source.text().length()));
    }

    /** Translates one of Jackson's parse errors for the user. */
    private static String explain(JacksonException exception) {
        String message = exception.getOriginalMessage();
        if (exception instanceof StreamConstraintsException) {
            if (message.contains("Token count")) {
                return "A JSON file may hold at most 500,000 names, values and brackets.";
            }
            return message.contains("nesting depth")
                    ? "Values may be nested up to " + DataLimits.MAX_DEPTH + " levels deep."
                    : "This value exceeds the maximum supported length.";
        }
        if (message.contains("end-of-input")) {
            return message.contains("Object")
                    ? "The file ends inside an object. A closing brace \"}\" is missing."
                    : message.contains("Array")
                            ? "The file ends inside a list. A closing bracket \"]\" is missing."
                            : "The file ends in the middle of a value.";
        }
        if (message.contains("Unexpected close marker")) {
            return "This bracket or brace does not close the most recently opened list or object.";
        }
        if (message.contains("Illegal unquoted character")) {
            return "The string is not closed before the end of its line. Write \"\\n\" for a line break in a string.";
        }
        if (message.contains("(''' (code 39)")) {
            return "JSON strings must be enclosed in double quotes (\"), not single quotes.";
        }
        if (message.contains("to separate Object entries") || message.contains("to separate Array entries")) {
            return "A comma is missing before this position, or the list or object is not closed.";
        }
        if (message.contains("double-quote to start property name")) {
            return "Expected a property name in double quotes. JSON does not allow a trailing comma.";
        }
        if (message.contains("colon to separate")) {
            return "Expected a colon after the property name.";
        }
        if (message.contains("Unrecognized token")) {
            return "This is not a valid JSON value. Use a string in double quotes, a number, true, false or null.";
        }
        if (message.contains("maybe a (non-standard) comment")) {
            return "JSON does not support comments. Use HCL or YAML if you need them.";
        }
        return message + ".";
    }

    private static SourceRange rangeOf(JacksonException exception, SourceFile source) {
        TokenStreamLocation location = exception.getLocation();
        long offset = location == null ? 0 : location.getCharOffset();
        int length = source.text().length();
        int start = Math.clamp(offset, 0, length);
        boolean atEndOfLine = start == length || source.text().charAt(start) == '\n';
        return source.range(start, atEndOfLine ? start : start + 1);
    }
}
