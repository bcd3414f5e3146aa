package io.skep.cli.bench;

import io.skep.cli.lsp.EditorClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.Diagnostic;

/** Prints the milliseconds from each edit of a file to its diagnostics. bench/lsp.sh runs it. */
public final class EditSpeed {
    private static final int WARM_UP_EDITS = 50;
    private static final int TIMED_EDITS = 20;

    private EditSpeed() {}

    /** Takes the path of skep, and a valid file of a topology that has a field {@code replicas}. */
    public static void main(String[] args) throws IOException {
        Path file = Path.of(args[1]);
        String valid = Files.readString(file);
        try (EditorClient editor = EditorClient.ofProcess(new ProcessBuilder(args[0], "lsp"))) {
            editor.open(file).diagnostics(file);
            for (int edit = 0; edit < WARM_UP_EDITS + TIMED_EDITS; edit++) {
                // Only the valid text is timed, because a mistake may end the check early. No text comes twice.
                check(editor, file, valid.replace("replicas", "replcas") + "# " + edit + "\n", false);
                double milliseconds = check(editor, file, valid + "# " + edit + "\n", true);
                if (edit >= WARM_UP_EDITS) {
                    System.out.println(milliseconds);
                }
            }
        }
    }

    private static double check(EditorClient editor, Path file, String text, boolean isValid) {
        long begun = System.nanoTime();
        List<Diagnostic> diagnostics = editor.change(file, text).diagnostics(file);
        long ended = System.nanoTime();
        if (diagnostics.isEmpty() != isValid) {
            throw new AssertionError("The diagnostics do not match the edit: " + diagnostics);
        }
        return (ended - begun) / 1e6;
    }
}
