package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** Builds expressions from the YAML parser's events, to a limited depth and size. */
final class YamlTree extends YamlComposer<Expression> {
    private static final Pattern NULL = Pattern.compile("null|Null|NULL|~|");
    private static final Pattern TRUE = Pattern.compile("true|True|TRUE");
    private static final Pattern FALSE = Pattern.compile("false|False|FALSE");
    private static final Pattern OCTAL = Pattern.compile("0o[0-7]+");
    private static final Pattern HEXADECIMAL = Pattern.compile("0x[0-9a-fA-F]+");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final Pattern NON_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final String TAG_PREFIX = "tag:yaml.org,2002:";

    private final SourceFile source;
    private final CodePoints offsets;
    private final Diagnostics diagnostics;
    private int lastOffset;

    YamlTree(SourceFile source, CodePoints offsets, Diagnostics diagnostics) {
        super(source, diagnostics, "YAML", DataLimits.MAX_DEPTH);
        this.source = source;
        this.offsets = offsets;
        this.diagnostics = diagnostics;
    }

    /** Returns the only document, or a null literal if the file is empty. Empty documents after the first are ignored. */
    Expression root() {
        Expression root = nextDocument().map(this::readNode).orElseGet(() -> new Literal.Null(source.range(0, 0)));
        for (Optional<Event> next = nextDocument(); next.isPresent(); next = nextDocument()) {
            if (!(next.get() instanceof ScalarEvent scalar
                    && scalar.isPlain()
                    && scalar.getValue().isEmpty())) {
                throw reject(
                        "Multiple documents",
                        "A topology file must contain only one YAML document. Remove this \"---\".",
                        documentStart());
            }
        }
        return root;
    }

    /** Returns the offset of the last event that was read. */
    int lastOffset() {
        return lastOffset;
    }

    @Override
    protected Expression key(ScalarEvent key, SourceRange range) {
        if (isMergeKey(key)) {
            throw reject(
                    "Merge key",
                    "YAML 1.2 has no merge key \"<<\". Use an alias for a whole value, or the function merge() in a"
                            + " template: \"${merge(local.a, local.b)}\".",
                    range);
        }
        // A key is a string, even if it looks like another type.
        return text(key, range);
    }

    @Override
    protected Expression mapping(CollectionStartEvent start, SourceRange range) {
        start.getTag().ifPresent(tag -> checkTag(tag, "map", range));
        MappingEntries entries = new MappingEntries(diagnostics);
        List<Expression> values = new ArrayList<>();
        Event end = readEntries((_, key, value) -> {
            entries.add(key, value);
            values.add(value);
        });
        return entries.toObject(collectionRange(range, values, end));
    }

    @Override
    protected Expression sequence(CollectionStartEvent start, SourceRange range) {
        start.getTag().ifPresent(tag -> checkTag(tag, "seq", range));
        List<Expression> items = new ArrayList<>();
        Event end = readItems(items::add);
        return new TupleConstructor(items, collectionRange(range, items, end));
    }

    /**
     * Returns the range of a collection. A flow collection ends at its bracket. A block collection ends at its last
     * value, excluding trailing blank lines.
     */
    private SourceRange collectionRange(SourceRange start, List<Expression> values, Event end) {
        SourceRange closing = range(end);
        if (closing.start().offset() < closing.end().offset()) {
            return start.to(closing);
        }
        return values.isEmpty() ? start : start.atStart().to(values.getLast().range());
    }

    @Override
    protected void checkAliasLimit(int aliasedValues, int allValues, SourceRange range) {
        if (aliasedValues > DataLimits.MAX_ALIASED_VALUES) {
            throw reject(
                    "Too many aliases",
                    "The aliases in this file expand to more than " + DataLimits.MAX_ALIASED_VALUES + " values.",
                    range);
        }
    }

    @Override
    protected SourceRange range(Event event) {
        int start = event.getStartMark()
                .map(mark -> offsets.charOffset(mark.getIndex()))
                .orElse(0);
        int end = event.getEndMark()
                .map(mark -> offsets.charOffset(mark.getIndex()))
                .orElse(start);
        while (end > start && Character.isWhitespace(source.text().charAt(end - 1))) {
            end--;
        }
        lastOffset = start;
        return source.range(start, end);
    }

    /**
     * Resolves scalars to numbers, booleans, null or strings according to the YAML 1.2 core schema (section 10.3.2). Quoted
     * scalars are strings.
     */
    @Override
    protected Expression scalar(ScalarEvent scalar, SourceRange range) {
        String tag = scalar.getTag().orElse("");
        if ((!scalar.isPlain() && tag.isEmpty()) || tag.equals("!") || tag.equals(TAG_PREFIX + "str")) {
            return text(scalar, range);
        }
        Expression resolved = resolve(scalar, range);
        if (!tag.isEmpty()) {
            checkTag(tag, tagOf(resolved, tag), range);
        }
        return resolved;
    }

    private void checkTag(String tag, String actualType, SourceRange range) {
        if (!tag.equals(TAG_PREFIX + actualType)) {
            diagnostics.error(
                    "Invalid tag",
                    "The tag \"" + tag.replace(TAG_PREFIX, "!!")
                            + "\" is unknown or does not match this value. Tags are not needed here.",
                    range);
        }
    }

    private Expression resolve(ScalarEvent scalar, SourceRange range) {
        String value = scalar.getValue();
        if (NULL.matcher(value).matches()) {
            return new Literal.Null(range);
        }
        if (TRUE.matcher(value).matches() || FALSE.matcher(value).matches()) {
            return new Literal.Bool(TRUE.matcher(value).matches(), range);
        }
        if (OCTAL.matcher(value).matches() || HEXADECIMAL.matcher(value).matches()) {
            return integer(value, range);
        }
        if (NON_FINITE.matcher(value).matches()) {
            diagnostics.error(
                    "Not a number",
                    "Infinity and NaN are not supported. If this is a string, put it in quotes.",
                    range);
        }
        return DECIMAL.matcher(value).matches() ? decimal(value, range) : text(scalar, range);
    }

    private Expression decimal(String literal, SourceRange range) {
        boolean inRange = literal.length() <= DataLimits.MAX_DIGITS && isExponentInRange(literal);
        if (!inRange) {
            reportOutOfRange(range);
        }
        return new Literal.Decimal(inRange ? literal : "0", range);
    }

    private Expression integer(String literal, SourceRange range) {
        boolean inRange = literal.length() <= DataLimits.MAX_DIGITS;
        if (!inRange) {
            reportOutOfRange(range);
        }
        return new Literal.Decimal(inRange ? literal : "0", range);
    }

    private void reportOutOfRange(SourceRange range) {
        diagnostics.error(
                "Number out of range",
                "Numbers may have up to " + DataLimits.MAX_DIGITS + " digits, and exponents up to the same limit.",
                range);
    }

    private static boolean isExponentInRange(String literal) {
        int exponentIndex = Math.max(literal.indexOf('e'), literal.indexOf('E'));
        if (exponentIndex < 0) {
            return true;
        }
        String exponent = literal.substring(exponentIndex + 1);
        return exponent.length() <= 5 && Math.abs(Integer.parseInt(exponent)) <= DataLimits.MAX_DIGITS;
    }

    private Expression text(ScalarEvent scalar, SourceRange range) {
        return HclSyntax.parseDataString(YamlPositions.fragment(scalar, range, source), range, diagnostics);
    }

    private static String tagOf(Expression expression, String explicitTag) {
        return switch (expression) {
            case Literal.Null _ -> "null";
            case Literal.Bool _ -> "bool";
            case Literal.Decimal decimal ->
                explicitTag.endsWith("int") && decimal.value().scale() <= 0 ? "int" : "float";
            default -> "str";
        };
    }
}
