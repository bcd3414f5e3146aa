package io.skep.cli.live;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the steps of a live run, prints their output and records them in a Markdown file. All text is redacted on its way
 * out. The file is rewritten before and after each step, so that a killed run leaves a report too.
 */
final class LiveReport {

    static final String FILE = "report.md";

    private static final int MAX_OUTPUT_LINES = 300;

    interface Action {
        void run() throws Violation, IOException, RemoteException, InterruptedException;
    }

    record Step(String title, Action action) {}

    private enum Result {
        UNFINISHED("did not finish"),
        PASSED("passed"),
        FAILED("FAILED"),
        INTERRUPTED("interrupted");

        final String text;

        Result(String text) {
            this.text = text;
        }
    }

    private record Row(String title, Result result, Duration time, String output) {}

    private final Path file;
    private final LiveSecrets secrets;
    private final PrintWriter out;
    private final Map<String, String> sections = new LinkedHashMap<>();
    private final List<Row> rows = new ArrayList<>();
    private final StringBuilder output = new StringBuilder();
    private String openKey = "";
    private String verdict = "The run did not finish. Whatever it had created may be left in the account.";

    LiveReport(Path directory, LiveSecrets secrets, PrintWriter out) {
        this.file = directory.resolve(FILE);
        this.secrets = secrets;
        this.out = out;
    }

    /** Prints a line, and adds it to the output of the running step. */
    synchronized void print(String line) {
        output.append(line).append('\n');
        // A private key arrives line by line, and only its first and last lines show what it is.
        String pending = openKey + line;
        boolean endsInKey = LiveSecrets.endsInPrivateKey(pending);
        openKey = endsInKey ? pending + "\n" : "";
        if (!endsInKey) {
            out.println(secrets.redact(pending));
        }
    }

    void addSection(String title, String text) {
        sections.put(title, text);
    }

    /** Runs a step, and returns whether it passed. */
    boolean run(Step step) throws IOException {
        out.println("\n== " + step.title());
        takeOutput();
        rows.add(new Row(step.title(), Result.UNFINISHED, Duration.ZERO, ""));
        write();
        long start = System.nanoTime();
        Result result = attempt(step.action());
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        rows.set(rows.size() - 1, new Row(step.title(), result, time, takeOutput()));
        write();
        return result == Result.PASSED;
    }

    void finish(String finalVerdict) throws IOException {
        verdict = finalVerdict;
        write();
        out.println("\n" + secrets.redact(verdict));
        out.println("The report is " + file);
    }

    /** Returns the output since the last call. A key that was cut off does not hide the output after it. */
    private synchronized String takeOutput() {
        if (!openKey.isEmpty()) {
            out.println(secrets.redact(openKey));
            openKey = "";
        }
        String text = output.toString();
        output.setLength(0);
        return text;
    }

    private Result attempt(Action action) {
        try {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            action.run();
            return Result.PASSED;
        } catch (InterruptedException e) {
            print("Interrupted.");
            return Result.INTERRUPTED;
        } catch (Violation | RemoteException | UserError e) {
            print("FAILED: " + e.getMessage());
        } catch (IOException | RuntimeException | LinkageError e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            print("FAILED: " + trace);
        }
        return Result.FAILED;
    }

    private void write() throws IOException {
        StringBuilder text = new StringBuilder("# Report of `./dev live`\n\n" + secrets.redact(verdict) + "\n");
        text.append("\n## Steps\n\n| step | result | time |\n|---|---|--:|\n");
        for (Row row : rows) {
            String time = row.result() == Result.UNFINISHED ? "" : row.time().toSeconds() + " s";
            text.append("| %s | %s | %s |\n".formatted(row.title(), row.result().text, time));
        }
        sections.forEach((title, body) -> text.append(section(title, body)));
        rows.stream()
                .filter(row -> row.result() == Result.FAILED || row.result() == Result.INTERRUPTED)
                .forEach(row -> text.append(section("Output of \"" + row.title() + "\"", row.output())));
        Files.writeString(file, text);
    }

    /** Shortens a text only after redacting it, because a part of a secret may not be recognized. */
    private String section(String title, String body) {
        List<String> lines = secrets.redact(body).lines().toList();
        int omitted = Math.max(0, lines.size() - MAX_OUTPUT_LINES);
        // Unlike a fence, indentation cannot be ended by the text.
        return "\n## " + title + "\n\n" + (omitted == 0 ? "" : "The first " + omitted + " lines are left out.\n\n")
                + String.join("\n", lines.subList(omitted, lines.size())).indent(4);
    }
}
