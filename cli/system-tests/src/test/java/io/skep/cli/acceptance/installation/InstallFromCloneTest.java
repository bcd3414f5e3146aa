package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ./dev install} and {@code ./skep} in a fresh clone of the last commit. */
@Tag("slow")
@Tag("packages")
class InstallFromCloneTest {

    @TempDir
    private Path root;

    @Test
    void a_checkout_runs_the_quickstart_and_installs_a_skep_that_outlives_it()
            throws IOException, InterruptedException {
        Shell shell = cloneRepository();
        Lab lab = new Lab("first-command");
        lab.removeAll();
        try {
            String applied = shell.succeed("""
                    cd 'my clone'
                    sed -i 's/name = "quickstart"/name = "first-command"/' examples/quickstart/main.hcl
                    ./skep -chdir=examples/quickstart apply -auto-approve
                    """);

            assertThat(applied).contains("skep: building", "curl http://");
            assertThat(lab.services("manager")).containsEntry("web", "3/3");
            assertThat(shell.succeed("""
                            ln -s 'my clone/skep' link
                            ./link -chdir='my clone/examples/quickstart' destroy -auto-approve
                            ./link -chdir='my clone/examples/google' validate
                            """)).doesNotContain("building");
            assertThat(lab.hosts()).isEmpty();
        } finally {
            lab.removeAll();
        }

        shell.succeed("'my clone/dev' install 'my prefix'; rm -rf 'my clone' link");

        assertThat(shell.succeed("""
                        PATH="$PWD/my prefix/bin:$PATH"
                        skep -chdir=memory init -example simulated
                        skep -chdir=memory apply -auto-approve -summary
                        skep -chdir=cloud init -example aws
                        skep -chdir=cloud validate
                        """)).contains("Apply complete", "valid");
        assertThat(root.resolve("my prefix/share/man/man1/skep-plan.1"))
                .content()
                .contains("skep plan");
    }

    @Test
    void rejects_a_prefix_with_another_skep_program_before_building() throws IOException, InterruptedException {
        Shell shell = cloneRepository();
        Path other = Files.writeString(
                Files.createDirectories(root.resolve("taken/bin")).resolve("skep"), "mine");

        Result refused = shell.run("'my clone/dev' install taken");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.text()).contains(other + " exists");
        assertThat(other).hasContent("mine");
        assertThat(root.resolve("my clone/cli/target")).doesNotExist();
    }

    private Shell cloneRepository() throws InterruptedException {
        Shell shell = new Shell(root, Map.of("ORIGIN", System.getProperty("skep.home")));
        shell.succeed("git clone -q \"file://$ORIGIN\" 'my clone'");
        return shell;
    }
}
