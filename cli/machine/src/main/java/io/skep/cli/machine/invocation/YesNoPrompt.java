package io.skep.cli.machine.invocation;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;

/** A confirmation prompt that the user answers with y or n. */
public final class YesNoPrompt {
    private YesNoPrompt() {}

    /** Asks the question and returns whether the answer starts with y. No answer counts as no. */
    public static boolean confirm(MachineInvocation invocation, String question) {
        invocation.out().print(question + " (y/n): ");
        invocation.out().flush();
        try {
            String answer = new BufferedReader(
                            new InputStreamReader(invocation.commandContext().in(), StandardCharsets.UTF_8))
                    .readLine();
            return Objects.requireNonNullElse(answer, "")
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .startsWith("y");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the answer", e);
        }
    }
}
