package io.skep.cli.report;

import io.skep.cli.terminal.JsonWriter;
import java.io.PrintWriter;

/**
 * Prints a command's stream of events as they occur: each as a line of text or, with {@code -json}, as one JSON object.
 * Thread-safe.
 *
 * @param jsonOut receives all JSON objects, whichever writer their text would go to
 */
public record LinePrinter(boolean json, PrintWriter jsonOut) {
    public void print(PrintWriter textOut, String text, JsonWriter.Fields event) {
        PrintWriter writer = json ? jsonOut : textOut;
        // The process has one terminal, so all printers share the lock.
        synchronized (LinePrinter.class) {
            writer.println(json ? JsonWriter.toJson(event) : text);
            writer.flush();
        }
    }

    /** Prints an event that has no text. */
    public void printJson(JsonWriter.Fields event) {
        if (json) {
            print(jsonOut, "", event);
        }
    }

    /** Prints a line that JSON output leaves out. */
    public void printText(PrintWriter textOut, String text) {
        if (!json) {
            print(textOut, text, event(""));
        }
    }

    public static JsonWriter.Fields event(String type) {
        return JsonWriter.object().with("type", type);
    }
}
