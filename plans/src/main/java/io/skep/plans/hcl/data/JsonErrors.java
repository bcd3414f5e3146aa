package io.skep.plans.hcl.data;

import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;

/** Translates Jackson's parse errors into user-facing explanations and source ranges. */
final class JsonErrors {
    private JsonErrors() {}

    static String explain(JacksonException exception) {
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

    static SourceRange rangeOf(JacksonException exception, SourceFile source) {
        TokenStreamLocation location = exception.getLocation();
        long offset = location == null ? 0 : location.getCharOffset();
        int length = source.text().length();
        int start = Math.clamp(offset, 0, length);
        boolean atEndOfLine = start == length || source.text().charAt(start) == '\n';
        return source.range(start, atEndOfLine ? start : start + 1);
    }
}
