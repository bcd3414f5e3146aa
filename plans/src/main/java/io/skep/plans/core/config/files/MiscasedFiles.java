package io.skep.plans.core.config.files;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.SourceRange;
import io.skep.plans.topology.WorkspaceFiles;
import io.skep.plans.warning.TopologyWarnings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Warns of the files that skep ignores only for the letter case of their names, such as {@code main.HCL}. */
public final class MiscasedFiles {
    private MiscasedFiles() {}

    /** Returns a warning for each of the files that would be part of a topology. */
    public static List<Diagnostic> ofTopology(List<Path> files) {
        return ofModule(files, "", /* readsTerraformFiles= */ false);
    }

    static List<Diagnostic> ofModule(List<Path> files, String prefix, boolean readsTerraformFiles) {
        return warnings(
                files,
                prefix,
                file -> TopologyFiles.mayBeSource(file)
                        && !OtherToolsFiles.isUsualName(file)
                        && (readsTerraformFiles || !SourceRange.isTerraformFile(file.toString())));
    }

    /** Returns a warning for each of the files that would be loaded as variables, unless {@code -var-file} names it. */
    public static List<Diagnostic> ofVariables(List<Path> files, List<VariableInput> inputs, WorkspaceFiles workspace) {
        List<Path> notPassed = files.stream()
                .filter(file -> inputs.stream()
                        .noneMatch(input -> input instanceof VariableInput.VarFile(Path passed)
                                && passed.normalize().equals(file)))
                .toList();
        return warnings(
                notPassed,
                "",
                file -> !TopologyFiles.selectVariableFiles(List.of(file)).isEmpty()
                        || workspace.isVariableFile(String.valueOf(file.getFileName())));
    }

    private static List<Diagnostic> warnings(List<Path> files, String prefix, Predicate<Path> isRead) {
        List<Diagnostic> warnings = new ArrayList<>();
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            String lowercase = name.toLowerCase(Locale.ROOT);
            if (!lowercase.equals(name)
                    && !TopologyFiles.isMetadata(file)
                    && !isRead.test(file)
                    && isRead.test(file.resolveSibling(lowercase))) {
                warnings.add(TopologyWarnings.FILE_NAME_CASE
                        .of("skep does not read " + prefix + name + ", because of the capital letters in its name.")
                        .withHint("Rename it to " + lowercase + "."));
            }
        }
        return warnings;
    }
}
