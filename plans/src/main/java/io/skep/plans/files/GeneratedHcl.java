package io.skep.plans.files;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.format.HclFormatter;
import io.skep.plans.text.SourceFile;

/** Formats the HCL that skep generates before it is written to a topology's directory. */
public final class GeneratedHcl {
    private GeneratedHcl() {}

    /** Returns the text as {@code skep fmt} would format it. Fails with {@link UserError} if it does not parse. */
    public static String format(String fileName, String text) {
        Diagnostics problems = new Diagnostics();
        return HclFormatter.format(new SourceFile(fileName, text), problems)
                .orElseThrow(() -> new UserError("Cannot write " + fileName + ": " + problems.list()));
    }
}
