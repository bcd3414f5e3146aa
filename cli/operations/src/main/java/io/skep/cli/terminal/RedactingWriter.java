package io.skep.cli.terminal;

import io.skep.plans.core.runtime.Redactor;
import java.io.PrintWriter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Removes the run's secrets from everything that a command prints. It filters each write on its own, so callers write
 * whole lines or documents. In JSON and in metrics it changes only strings, so that they still parse.
 */
public final class RedactingWriter extends PrintWriter {
    /** The keys that skep defines look like this. Any other key is the user's data. */
    private static final Pattern FIXED_KEY = Pattern.compile("\"[a-z_]+\":");

    private final PrintWriter target;

    public RedactingWriter(PrintWriter target, Redactor redactor) {
        super(new TransformingWriter(target, text -> redact(text, redactor)), true);
        this.target = target;
    }

    /** Returns the underlying writer. */
    static PrintWriter unredacted(PrintWriter writer) {
        return writer instanceof RedactingWriter redacting ? redacting.target : writer;
    }

    @Override
    public boolean checkError() {
        return target.checkError();
    }

    private static String redact(String text, Redactor redactor) {
        String redacted = redactor.redactOwn(text);
        boolean isDocument = Stream.of("{\"", "[{\"", "[\"", "# HELP ").anyMatch(text::startsWith);
        return isDocument && !redacted.equals(text) ? redactStrings(text, redactor) : redacted;
    }

    private static String redactStrings(String document, Redactor redactor) {
        StringBuilder result = new StringBuilder();
        Matcher fixedKey = FIXED_KEY.matcher(document);
        int copied = 0;
        for (int open = document.indexOf('"'); open >= 0; open = document.indexOf('"', copied)) {
            int close = open + 1;
            while (close < document.length() && document.charAt(close) != '"') {
                close += document.charAt(close) == '\\' ? 2 : 1;
            }
            String literal = document.substring(open, Math.min(close + 1, document.length()));
            result.append(document, copied, open)
                    .append(
                            fixedKey.region(open, document.length()).lookingAt()
                                    ? literal
                                    : redactLiteral(literal, redactor));
            copied = open + literal.length();
        }
        return result.append(document, copied, document.length()).toString();
    }

    /** Decodes the literal first, because a match may start in the middle of an escape sequence. */
    private static String redactLiteral(String literal, Redactor redactor) {
        String redacted = redactor.redactOwn(literal);
        if (redacted.equals(literal)) {
            return literal;
        }
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), literal)) {
            parser.nextToken();
            return ControlCharacters.escape(JsonWriter.toJson(redactor.redactOwn(parser.getString())));
        } catch (JacksonException notJson) {
            return redacted;
        }
    }
}
