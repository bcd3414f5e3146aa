package io.skep.plans.hcl.codec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Encodes known values as YAML. Strings are double-quoted so that parsers of every YAML version read them as strings. A
 * multiline string becomes a literal block if that preserves it exactly.
 */
public final class YamlEncoder {

    private static final int FOLD_AFTER_COLUMN = 80;
    private static final int MAX_SIMPLE_KEY_BYTES = 128;
    private static final Pattern BREAK = Pattern.compile("[\n\r\u0085\u2028\u2029]");

    private final StringBuilder yaml = new StringBuilder();
    private final boolean asTerraform;

    private YamlEncoder(boolean asTerraform) {
        this.asTerraform = asTerraform;
    }

    public static String encode(Value value) {
        return new YamlEncoder(false).document(value);
    }

    /** Returns Terraform's text for the same YAML. It folds long strings, sets long keys apart, and has more escapes. */
    public static String encodeAsTerraform(Value value) {
        return new YamlEncoder(true).document(value);
    }

    private String document(Value value) {
        write(value, 0);
        boolean plain = value instanceof Value.Numeric || value instanceof Value.Bool || value instanceof Value.Nothing;
        return yaml.append(plain ? "...\n" : "").toString();
    }

    /** Writes a value at the current position and indents its continuation lines. */
    private void write(Value value, int indent) {
        ValueLimits.checkStringLength(yaml.length());
        switch (value) {
            case Text(String text) -> writeText(text, indent);
            case Items(var items) when !items.isEmpty() -> writeSequence(items, indent);
            case Unique(var members)
            when !members.isEmpty() ->
                writeSequence(members.stream().<Value>map(Text::new).toList(), indent);
            case Entries entries when !entries.entries().isEmpty() -> writeMapping(entries, indent);
            case Value.Numeric _,
                    Value.Bool _,
                    Value.Nothing _,
                    Items _,
                    Unique _,
                    Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ -> yaml.append(JsonEncoder.encode(value)).append('\n');
        }
    }

    private void writeSequence(List<Value> items, int indent) {
        String linePrefix = "";
        for (Value item : items) {
            yaml.append(linePrefix);
            writeAfter("- ", item, indent);
            linePrefix = " ".repeat(indent);
        }
    }

    private void writeAfter(String indicator, Value value, int indent) {
        yaml.append(indicator);
        write(value, value instanceof Text ? indent : indent + 2);
    }

    private void writeText(String text, int indent) {
        if (fitsLiteralBlock(text)) {
            writeLiteralBlock(text, indent);
        } else if (asTerraform) {
            writeFolded(quote(text), indent + 2);
        } else {
            yaml.append(quote(text)).append('\n');
        }
    }

    /** Replaces a space with a line break once the line is full, except at either end of the string or after another space. */
    private void writeFolded(String quoted, int indent) {
        int column = yaml.codePointCount(yaml.lastIndexOf("\n") + 1, yaml.length());
        for (int index = 0; index < quoted.length(); index++) {
            char c = quoted.charAt(index);
            boolean isInside = index > 1 && index < quoted.length() - 2;
            if (c == ' ' && column > FOLD_AFTER_COLUMN && isInside && quoted.charAt(index - 1) != ' ') {
                String start = " ".repeat(indent) + (quoted.charAt(index + 1) == ' ' ? "\\" : "");
                yaml.append('\n').append(start);
                column = start.length();
                ValueLimits.checkStringLength(yaml.length());
            } else {
                yaml.append(c);
                column++;
            }
        }
        yaml.append('\n');
    }

    private void writeMapping(Entries entries, int indent) {
        String[] linePrefix = {""};
        entries.entries().forEach((key, value) -> {
            yaml.append(linePrefix[0]);
            linePrefix[0] = " ".repeat(indent);
            if (asTerraform
                    && (key.getBytes(StandardCharsets.UTF_8).length > MAX_SIMPLE_KEY_BYTES
                            || BREAK.matcher(key).find())) {
                writeAfter("? ", new Text(key), indent);
                writeAfter(linePrefix[0] + ": ", value, indent);
                return;
            }
            yaml.append(quote(key)).append(':');
            boolean isSequence = (value instanceof Items(var items) && !items.isEmpty())
                    || (value instanceof Unique(var members) && !members.isEmpty());
            boolean isMapping = value instanceof Entries(var inner) && !inner.isEmpty();
            if (isSequence) {
                yaml.append('\n').append(" ".repeat(indent));
                write(value, indent);
            } else if (isMapping) {
                yaml.append('\n').append(" ".repeat(indent + 2));
                write(value, indent + 2);
            } else {
                yaml.append(' ');
                write(value, indent);
            }
        });
    }

    /**
     * Returns whether the text has several lines and needs no escapes, so that a literal block preserves it exactly.
     */
    private static boolean fitsLiteralBlock(String text) {
        return text.indexOf('\n') >= 0
                && text.codePoints().allMatch(codePoint -> codePoint == '\n' || isPrintable(codePoint))
                && text.lines().noneMatch(line -> line.endsWith(" "));
    }

    private static boolean isPrintable(int codePoint) {
        return codePoint >= ' '
                && codePoint != 0x7f
                && (codePoint < 0x80 || codePoint >= 0xa0)
                && codePoint <= 0xffff
                && codePoint != 0xfeff
                && codePoint != 0x2028
                && codePoint != 0x2029;
    }

    private void writeLiteralBlock(String text, int indent) {
        String chompingIndicator = text.endsWith("\n\n") || text.equals("\n") ? "+" : text.endsWith("\n") ? "" : "-";
        boolean needsIndentIndicator = text.startsWith(" ") || text.startsWith("\n");
        yaml.append(needsIndentIndicator ? "|2" : "|").append(chompingIndicator).append('\n');
        String body = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
        for (String line : body.split("\n", -1)) {
            yaml.append(line.isEmpty() ? "" : " ".repeat(indent + 2))
                    .append(line)
                    .append('\n');
        }
    }

    private String quote(String text) {
        // Terraform escapes every character of a string that starts with a byte order mark.
        boolean escapesAll = asTerraform && text.startsWith("\uFEFF");
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(codePoint -> {
            switch (codePoint) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                case 0x85 -> quoted.append("\\N");
                case 0x2028 -> quoted.append("\\L");
                case 0x2029 -> quoted.append("\\P");
                default -> {
                    int shortEscape = asTerraform ? "\0\007\b\013\f\033\u00A0".indexOf(codePoint) : -1;
                    if (isPrintable(codePoint) && !escapesAll) {
                        quoted.appendCodePoint(codePoint);
                    } else if (shortEscape >= 0) {
                        quoted.append('\\').append("0abvfe_".charAt(shortEscape));
                    } else {
                        String escapeFormat =
                                codePoint < 0x100 ? "\\x%02X" : codePoint <= 0xffff ? "\\u%04X" : "\\U%08X";
                        quoted.append(escapeFormat.formatted(codePoint));
                    }
                }
            }
        });
        return quoted.append('"').toString();
    }
}
