package io.skep.cli.warning;

import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.workspace.PlanWorkspace;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tells someone who applies a saved plan that their later edits are not in it. */
public final class EditedSources {
    private static final int MAX_LISTED = 5;

    private EditedSources() {}

    /**
     * Returns a warning if one of the plan's source files now has another text. A missing file is fine, because a saved
     * plan is self-contained.
     */
    public static List<Diagnostic> check(Plan plan, Path directory) {
        List<String> edited = plan.sources().entrySet().stream()
                // The entry in .skep names the plan's workspace, and is not the file that selects one.
                .filter(source -> !source.getKey().equals(PlanWorkspace.SOURCE))
                .filter(source -> differs(directory.resolve(source.getKey()), source.getValue()))
                .map(source -> source.getKey().replaceFirst("^\\./", ""))
                .toList();
        if (edited.isEmpty()) {
            return List.of();
        }
        return List.of(CommandWarnings.SAVED_PLAN_OUTDATED
                .of("This apply leaves out the edits to " + Wording.list(edited, MAX_LISTED)
                        + " since the plan was saved.")
                .withHint("To apply them too, run `skep apply` without a file afterwards."));
    }

    /** Compares line by line, because a checkout on another system may have other line endings. */
    private static boolean differs(Path file, String saved) {
        try {
            if (!Files.isRegularFile(file)) {
                return false;
            }
            List<String> lines = UserFiles.readText(file).lines().toList();
            return !lines.equals(saved.lines().toList());
        } catch (IOException _) {
            return true; // It was readable when the plan was saved.
        }
    }
}
