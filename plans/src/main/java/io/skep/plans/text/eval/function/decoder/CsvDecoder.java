package io.skep.plans.text.eval.function.decoder;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * Decodes CSV (RFC 4180) into a list of objects. The first record names the columns, and each later record becomes one
 * object.
 */
public final class CsvDecoder {

    private CsvDecoder() {}

    public static Value decode(String text) {
        // Terraform changes the line ends within a quoted field too.
        String csv = text.replace("\r\n", "\n");
        List<String> columns = List.of();
        List<Value> objects = new ArrayList<>();
        long line = 0;
        try (CSVParser parser = CSVParser.parse(csv, CSVFormat.DEFAULT)) {
            for (CSVRecord record : parser) {
                line = parser.getCurrentLineNumber();
                rejectStrayQuotes(record, csv, line);
                if (columns.isEmpty()) {
                    columns = toColumns(record, line);
                } else {
                    objects.add(toObject(columns, record, line));
                    ValueLimits.checkElementCount(objects.size());
                }
            }
        } catch (IOException | UncheckedIOException _) {
            throw syntaxError(line + 1, "a quoted field has no closing quote, or characters follow it");
        }
        if (columns.isEmpty()) {
            throw syntaxError(1, "the header line is missing");
        }
        return new Items(objects);
    }

    /** Commons CSV would keep the quotes of {@code a, "b"} as data. Terraform refuses them. */
    private static void rejectStrayQuotes(CSVRecord record, String csv, long line) {
        for (String field : record) {
            if (field.contains("\"")
                    && csv.indexOf('"' + field.replace("\"", "\"\"") + '"', (int) record.getCharacterPosition()) < 0) {
                throw syntaxError(line, "an unquoted field contains a quote");
            }
        }
    }

    private static List<String> toColumns(CSVRecord header, long line) {
        List<String> columns = header.toList();
        if (new HashSet<>(columns).size() < columns.size()) {
            throw syntaxError(line, "two columns have the same name");
        }
        return columns;
    }

    private static Value toObject(List<String> columns, CSVRecord record, long line) {
        if (record.size() != columns.size()) {
            throw syntaxError(
                    line,
                    "the record has " + record.size() + " fields, but the header has " + columns.size() + " columns");
        }
        return Parts.zip(columns, Values.texts(record.toList()).items());
    }

    private static OperandException syntaxError(long line, String reason) {
        return OperandException.invalidArgument(0, "Invalid CSV on line " + line + ": " + reason + ".");
    }
}
