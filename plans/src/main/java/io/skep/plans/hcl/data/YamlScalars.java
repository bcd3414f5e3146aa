package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Resolves scalars to numbers, booleans, null or strings according to the YAML 1.2 core schema (section 10.3.2). Quoted
 * scalars are strings.
 */
final class YamlScalars {
    private static final Pattern NULL = Pattern.compile("null|Null|NULL|~|");
    private static final Pattern TRUE = Pattern.compile("true|True|TRUE");
    private static final Pattern FALSE = Pattern.compile("false|False|FALSE");
    private static final Pattern OCTAL = Pattern.compile("0o[0-7]+");
    private static final Pattern HEXADECIMAL = Pattern.compile("0x[0-9a-fA-F]+");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final Pattern NON_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final String TAG_PREFIX = "tag:yaml.org,2002:";

    private final SourceFile source;
    private final Diagnostics diagnostics;

    YamlScalars(SourceFile source, Diagnostics diagnostics) {
        this.source = source;
        this.diagnostics = diagnostics;
    }

    /** Returns a key as a string, even if it looks like another type. */
    Expression key(ScalarEvent scalar, SourceRange range) {
        return text(scalar, range);
    }

    Expression expression(ScalarEvent scalar, SourceRange range) {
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

    void checkTag(String tag, String actualType, SourceRange range) {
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
        return TemplateStrings.parse(YamlPositions.fragment(scalar, range, source), range, diagnostics);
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
