package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.TerraformDirectory;
import io.skep.cli.acceptance.harness.TerraformDirectory.Tool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes over what the real Terraform and OpenTofu created, and retires them as advised. */
@Tag("lab")
@Tag("slow")
@Tag("providers")
class RetirementTest {

    private static final String SETTING = "terraform { required_version = \"< 0.1\" }";

    @TempDir
    private Path root;

    @ParameterizedTest
    @EnumSource(Tool.class)
    void the_advice_leaves_skep_as_the_only_owner(Tool tool) throws Exception {
        TerraformDirectory directory = new TerraformDirectory(root, "shop", List.of("hashicorp/random"), tool);
        directory.write("main.tf", """
                resource "random_password" "db" { length = 20 }
                resource "random_pet" "name" { count = 2 }
                output "names" { value = random_pet.name[*].id }
                """);
        directory.tofu("init");
        directory.tofu("apply", "-auto-approve");
        assertThat(directory.skep(0, "adopt", "-terraform=.")).contains(SETTING, "retired.tf and retired.tofu");
        directory.assertWayBackIsOpen();

        directory.write("retired.tf", SETTING);
        directory.write("retired.tofu", SETTING);
        directory.run("mv", "terraform.tfstate", root.toString());

        for (String command : List.of("apply", "destroy")) {
            assertThat(directory.refusalOf(command, "-auto-approve", "-no-color"))
                    .contains("required_version");
        }
        assertThat(directory.skep(0, "plan", "-detailed-exitcode")).doesNotContain("Warning");
    }
}
