package io.skep.plans.core.config.files;

import io.skep.plans.core.config.blocks.SkepBlockReader;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.text.SourceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The setting {@code terraform_files}, with which a Terraform root module's files are part of the topology. */
public final class TerraformRoot {

    private TerraformRoot() {}

    /** Returns whether the topology in a directory has the setting, whatever errors it has. */
    public static boolean isEnabledIn(Path directory) {
        return isEnabledBy(new TopologyFiles(new ArrayList<>(), new Diagnostics()).readAllHcl(directory));
    }

    /** Returns whether one of a directory's files has the setting. */
    static boolean isEnabledBy(List<SourceFile> files) {
        return files.stream()
                .filter(file -> file.text().contains(SkepBlockReader.TERRAFORM_FILES))
                .map(file -> HclSyntax.parseHcl(file, new Diagnostics()))
                .anyMatch(SkepBlockReader::readsTerraformFiles);
    }

    /** Selects the variable files that Terraform loads automatically, from lowest to highest precedence. */
    static List<Path> selectVariableFiles(List<Path> files) {
        return Stream.of("terraform\\.tfvars(\\.json)?", ".*\\.auto\\.tfvars(\\.json)?")
                .flatMap(pattern -> files.stream()
                        .filter(file -> String.valueOf(file.getFileName()).matches(pattern))
                        .sorted())
                .toList();
    }
}
