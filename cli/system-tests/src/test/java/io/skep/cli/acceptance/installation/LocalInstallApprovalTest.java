package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that skep installs nothing on the user's machine without approval. skep runs as if by root on a machine without
 * Docker, where apt-get records its arguments and fails.
 */
@Tag("lab")
class LocalInstallApprovalTest {

    private static Programs programs;

    @TempDir
    private Path root;

    private Shell shell;

    @BeforeAll
    static void stubMachineWithoutDocker(@TempDir Path directory) throws IOException {
        programs = Programs.allExcept("docker.*|mmdebstrap|apt.*", directory);
        programs.script("id", "echo 0");
        programs.script("apt-cache", "exit 1");
        programs.script("apt-get", "echo \"$*\" >> \"$CALLS\"; case $* in *install*) echo 'disk full'; exit 100; esac");
    }

    @AfterAll
    static void removePrograms() throws IOException {
        programs.remove();
    }

    @BeforeEach
    void writeTopology() throws IOException {
        Files.writeString(root.resolve("main.hcl"), "host \"a\" {\n  count = 2\n  driver \"lab\" {}\n}\n");
        shell = new Shell(root, Map.of("PATH", programs.path(), "SKEP_JAVA_OPTS", "-Duser.name=root"))
                .with("SKEP", Skep.LAUNCHER)
                .with("CALLS", root.resolve("calls"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo no | \"$SKEP\" apply",
                "\"$SKEP\" apply -input=false",
                "\"$SKEP\" plan -out=next.plan; echo no | \"$SKEP\" apply next.plan",
                "\"$SKEP\" plan -out=next.plan; \"$SKEP\" apply -json next.plan"
            })
    void lists_but_does_not_install_the_packages_without_approval(String line) throws InterruptedException {
        Result refused = shell.run(line);

        assertThat(refused.exitCode()).as(refused.text()).isEqualTo(1);
        assertThat(refused.text()).contains("apt-get install docker.io", "apt-get install mmdebstrap");
        assertThat(root.resolve("calls")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"$SKEP\" apply -auto-approve",
                "\"$SKEP\" plan -out=next.plan; echo yes | \"$SKEP\" apply next.plan",
                "\"$SKEP\" plan -out=next.plan; \"$SKEP\" apply -auto-approve next.plan"
            })
    void installs_the_packages_before_creating_any_host_when_approved(String line) throws InterruptedException {
        Result failed = shell.run(line);

        assertThat(root.resolve("calls")).content().containsOnlyOnce("install -y --no-install-recommends docker.io");
        assertThat(failed.exitCode()).as(failed.text()).isEqualTo(1);
        assertThat(failed.text()).contains("Cannot set up the lab", "disk full");
    }

    @Test
    void lists_the_packages_before_the_single_approval_prompt() throws InterruptedException {
        Result failed = shell.run("echo yes | \"$SKEP\" apply");

        assertThat(failed.text())
                .containsSubsequence("apt-get install docker.io", "Answer:", "installing docker.io")
                .containsOnlyOnce("Answer:");
    }
}
