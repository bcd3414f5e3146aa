package io.skep.plans.provider.terraform;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.provider.install.VersionConstraint;
import io.skep.plans.text.SourceFile;
import io.skep.plans.warning.ProviderWarnings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the files of a directory stop Terraform and OpenTofu from running there, after skep has taken over their
 * objects.
 *
 * <p>The user stops a tool by requiring a version that does not exist. Each tool needs a file of its own: Terraform
 * reads no {@code .tofu} file, and OpenTofu 1.12 and later ignores {@code required_version} in a {@code .tf} file.
 */
public record Retirement(boolean stopsTerraform, boolean stopsOpenTofu) {

    private static final String SETTING = "terraform { required_version = \"< 0.1\" }";

    /** How to leave the objects to skep alone. Without their state, both tools would create them all again. */
    public static final String ADVICE = "Write " + SETTING
            + " into the two files retired.tf and retired.tofu, so that Terraform and OpenTofu refuse to run here."
            + " Then move their state to a safe place: it holds secrets in clear.";

    static Retirement of(TerraformDirectory directory) {
        boolean stopsTerraform = false;
        boolean stopsOpenTofu = false;
        for (Path file : directory.files()) {
            Body body = HclSyntax.parseHcl(
                            new SourceFile(file.toString(), TerraformDirectory.readLeniently(file)), new Diagnostics())
                    .body();
            boolean requiresNoRelease = excludesAllReleases(body.blocks("terraform").stream(), "required_version");
            Stream<Block> compatibility =
                    body.blocks("language").stream().flatMap(block -> block.body().blocks("compatible_with").stream());
            stopsTerraform |= requiresNoRelease && file.toString().endsWith(".tf");
            stopsOpenTofu |= (requiresNoRelease && file.toString().endsWith(".tofu"))
                    || excludesAllReleases(compatibility, "opentofu");
        }
        return new Retirement(stopsTerraform, stopsOpenTofu);
    }

    private static boolean excludesAllReleases(Stream<Block> blocks, String attribute) {
        return blocks.flatMap(block -> block.body().attribute(attribute).stream())
                .map(AttributeSyntax::expression)
                .anyMatch(expression -> expression instanceof Literal.Text text && excludesAllReleases(text.value()));
    }

    /** Terraform 0.12 was the first to read this language. */
    private static boolean excludesAllReleases(String constraint) {
        try {
            return VersionConstraint.parse(constraint).allowsOnlyBelow("0.12.0");
        } catch (UserError _) {
            return false; // skep ignores the setting, so it is not for skep to reject.
        }
    }

    /** Returns whether the user has set out to retire the tools. */
    boolean isBegun() {
        return stopsTerraform || stopsOpenTofu;
    }

    /** Returns a warning unless both tools are stopped. */
    Optional<Diagnostic> warning() {
        if (stopsTerraform && stopsOpenTofu) {
            return Optional.empty();
        }
        if (stopsTerraform) {
            return Optional.of(stillRuns("OpenTofu 1.12 and later", List.of("retired.tofu")));
        }
        if (stopsOpenTofu) {
            return Optional.of(stillRuns("Terraform", List.of("retired.tf")));
        }
        return Optional.of(stillRuns("Terraform or OpenTofu", List.of("retired.tf", "retired.tofu")));
    }

    private static Diagnostic stillRuns(String running, List<String> missing) {
        return ProviderWarnings.TERRAFORM_NOT_RETIRED
                .of("Nothing stops " + running + " from running in this directory. An apply would create the"
                        + " objects that skep manages again, or change them from a stale state.")
                .withHint("Write " + SETTING + " into " + String.join(" and into ", missing) + ".");
    }
}
