package io.skep.cli.machine.args;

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
    public static boolean given(MachineInvocation call, String question) {
        call.out().print(question + " (y/n): ");
        call.out().flush();
        try {
            String answer =
                    new BufferedReader(new InputStreamReader(call.around().in(), StandardCharsets.UTF_8)).readLine();
            return Objects.requireNonNullElse(answer, "")
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .startsWith("y");
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read the answer", failed);
        }
    }
}
