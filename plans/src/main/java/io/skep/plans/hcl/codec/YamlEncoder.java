package io.skep.plans.hcl.codec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import java.util.List;

/**
 * Encodes known values as YAML. Strings are double-quoted so that parsers of every YAML version read them as strings. A
 * multiline string becomes a literal block if that preserves it exactly.
 */
public final class YamlEncoder {

    private final StringBuilder yaml = new StringBuilder();

    private YamlEncoder() {}

    public static String encode(Value value) {
        YamlEncoder encoder = new YamlEncoder();
        encoder.write(value, 0);
        boolean plain = value instanceof Value.Numeric || value instanceof Value.Bool || value instanceof Value.Nothing;
        return encoder.yaml.append(plain ? "...\n" : "").toString();
    }

    /** Writes a value at the current position and indents its continuation lines. */
    private void write(Value value, int indent) {
        ValueLimits.checkStringLength(yaml.length());
        switch (value) {
            case Text(String text) when fitsLiteralBlock(text) -> writeLiteralBlock(text, indent);
            case Items(var items) when !items.isEmpty() -> writeSequence(items, indent);
            case Unique(var members)
            when !members.isEmpty() ->
                writeSequence(members.stream().<Value>map(Text::new).toList(), indent);
            case Entries entries when !entries.entries().isEmpty() -> writeMapping(entries, indent);
            case Text(String text) -> yaml.append(quote(text)).append('\n');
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
            yaml.append(linePrefix).append("- ");
            if (item instanceof Text(String text) && fitsLiteralBlock(text)) {
                writeLiteralBlock(text, indent);
            } else {
                write(item, indent + 2);
            }
            linePrefix = " ".repeat(indent);
        }
    }

    private void writeMapping(Entries entries, int indent) {
        String[] linePrefix = {""};
        entries.entries().forEach((key, value) -> {
            yaml.append(linePrefix[0]).append(quote(key)).append(':');
            linePrefix[0] = " ".repeat(indent);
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

    private static String quote(String text) {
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
                    if (isPrintable(codePoint)) {
                        quoted.appendCodePoint(codePoint);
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
