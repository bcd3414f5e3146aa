package io.skep.plans.text.eval.function.decoder;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;

/**
 * Decodes CSV (RFC 4180) into a list of objects. The first record names the columns, and each later record becomes one
 * object.
 */
public final class CsvDecoder {

    private final String csv;
    private int position;
    private int line = 1;

    private CsvDecoder(String csv) {
        this.csv = csv;
    }

    public static Value decode(String csv) {
        return new CsvDecoder(csv).readObjects();
    }

    private Value readObjects() {
        skipBlankLines();
        if (position >= csv.length()) {
            throw syntaxError("the header line is missing");
        }
        List<String> columns = readRecord();
        if (new HashSet<>(columns).size() < columns.size()) {
            throw syntaxError("two columns have the same name");
        }
        List<Value> objects = new ArrayList<>();
        skipBlankLines();
        while (position < csv.length()) {
            objects.add(toObject(columns, readRecord()));
            ValueLimits.checkElementCount(objects.size());
            skipBlankLines();
        }
        return new Items(objects);
    }

    private Value toObject(List<String> columns, List<String> fields) {
        if (fields.size() != columns.size()) {
            throw syntaxError(
                    "the record has " + fields.size() + " fields, but the header has " + columns.size() + " columns");
        }
        TreeMap<String, Value> entries = new TreeMap<>();
        for (int index = 0; index < columns.size(); index++) {
            entries.put(columns.get(index), new Text(fields.get(index)));
        }
        return new Entries(entries);
    }

    private void skipBlankLines() {
        while (lineBreakLength() > 0) {
            endLine();
        }
    }

    private List<String> readRecord() {
        List<String> fields = new ArrayList<>();
        while (true) {
            fields.add(
                    position < csv.length() && csv.charAt(position) == '"' ? readQuotedField() : readUnquotedField());
            if (position >= csv.length() || csv.charAt(position) != ',') {
                endLine();
                return fields;
            }
            position++;
        }
    }

    private String readUnquotedField() {
        int start = position;
        while (position < csv.length() && csv.charAt(position) != ',' && lineBreakLength() == 0) {
            if (csv.charAt(position) == '"') {
                throw syntaxError("an unquoted field contains a quote");
            }
            position++;
        }
        return csv.substring(start, position);
    }

    private String readQuotedField() {
        StringBuilder field = new StringBuilder();
        int startLine = line;
        position++;
        while (position < csv.length()) {
            char c = csv.charAt(position);
            if (c == '"' && !csv.startsWith("\"\"", position)) {
                position++;
                if (position < csv.length() && csv.charAt(position) != ',' && lineBreakLength() == 0) {
                    throw syntaxError("extra characters follow the closing quote of a field");
                }
                return field.toString();
            }
            boolean isLineBreak = lineBreakLength() > 0;
            position += c == '"' ? 2 : Math.max(1, lineBreakLength());
            line += isLineBreak ? 1 : 0;
            field.append(isLineBreak ? '\n' : c);
        }
        line = startLine;
        throw syntaxError("a quoted field has no closing quote");
    }

    /** Returns the length of the line break at the current position, or 0 if there is none. */
    private int lineBreakLength() {
        if (csv.startsWith("\r\n", position)) {
            return 2;
        }
        return csv.startsWith("\n", position) ? 1 : 0;
    }

    private void endLine() {
        int length = lineBreakLength();
        position += length;
        line += length > 0 ? 1 : 0;
    }

    private OperandException syntaxError(String reason) {
        return OperandException.invalidArgument(0, "Invalid CSV on line " + line + ": " + reason + ".");
    }
}
