package io.skep.cli.scenarios.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which inputs of an image make a plan, and what the plan then says, on the simulated fleet. */
class BuildInputsTest {
    private static final String BLOCKS = """
            image "app" {
              context = "./app"
            }
            service "web" { image = image.app.name }
            """;
    private static final String CONTEXT = "context = \"./app\"";

    @TempDir
    private Path directory;

    @BeforeEach
    void writeSource() throws IOException {
        write("app/Dockerfile", "FROM scratch\nCOPY . /\n");
        write("token", "canary-one\n");
    }

    @Test
    void version_control_directories_count_only_if_an_exception_names_them() throws IOException {
        write("app/.git/index", "1");
        Fleet fleet = new Fleet(directory, BLOCKS);

        write("app/.git/index", "2");
        write("app/.hg/dirstate", "1");
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        write("app/.dockerignore", "!.git");
        fleet.runSuccessfully("apply", "-auto-approve");
        write("app/.git/index", "3");
        fleet.runExpecting(2, "plan", "-detailed-exitcode");
    }

    @Test
    void a_tag_that_counted_a_repository_stays_until_the_context_changes() throws IOException {
        write("app/.git/index", "1");
        write("app/.dockerignore", ".dockerignore\n!.git");
        Fleet fleet = new Fleet(directory, BLOCKS);

        write("app/.dockerignore", ".dockerignore");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        fleet.runSuccessfully("apply", "-auto-approve", "-replace=image.app");
    }

    @Test
    void a_new_secret_causes_a_build_but_a_new_value_does_not_and_neither_is_stored() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);
        fleet.edit(CONTEXT, CONTEXT + "\nsecrets = { npm = file(\"token\") }");
        assertThat(fleet.runExpecting(1, "validate"))
                .contains("Invalid build secret", "plain text")
                .doesNotContain("canary");
        fleet.edit("file(\"token\")", "sensitive(file(\"token\"))");

        String output = fleet.runSuccessfully("plan", "-out=saved") + fleet.runSuccessfully("apply", "saved");
        write("token", "canary-two");
        output += fleet.runSuccessfully("plan", "-detailed-exitcode");
        write("app/page", "1");
        output += fleet.runSuccessfully("plan", "-out=saved") + fleet.runSuccessfully("apply", "saved");

        assertThat(output)
                .containsSubsequence("Update service web", "No changes", "Update service web")
                .doesNotContain("canary");
        assertNothingStored();
        fleet.edit("npm =", "\"a,src=/etc/passwd\" =");
        assertThat(fleet.runExpecting(1, "validate")).contains("an ID may have only");
    }

    @Test
    void a_stack_gives_secrets_to_its_builds_and_to_the_swarm_only_those_that_services_use() throws IOException {
        String compose = """
                services:
                  web:
                    build: { context: app, secrets: [both, { source: build, target: npm }] }
                    secrets: [both]
                secrets:
                  both: { file: token }
                  build: { file: token }
                """;
        write("compose.yaml", compose);
        Fleet fleet = new Fleet(directory, "stack \"s\" {\ncompose = \"compose.yaml\"\nbuild = true\n}\n");
        write("app/page", "1");

        fleet.runSuccessfully("plan", "-out=saved");
        fleet.runSuccessfully("apply", "saved");

        assertThat(fleet.runSuccessfully("state", "show", "image.s_web"))
                .contains("both", "npm")
                .doesNotContain("canary");
        assertThat(fleet.runSuccessfully("state", "list"))
                .contains("secret.s_both")
                .doesNotContain("secret.s_build");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        assertNothingStored();
        write("compose.yaml", compose.replace("build: { file: token }", "build: { external: true }"));
        assertThat(fleet.runExpecting(1, "validate")).contains("services.web.build.secrets", "\"build\" is not one");
    }

    @Test
    void only_a_change_that_may_restart_the_engine_warns_of_it_or_needs_the_unlock_key() throws Exception {
        Fleet fleet = new Fleet(directory, "");
        Files.writeString(directory.resolve("manifest.json"), "[{\"Config\":\"ab.json\",\"RepoTags\":[\"base:1\"]}]");
        Process tar = new ProcessBuilder("tar", "-cf", "base.tar", "manifest.json")
                .directory(directory.toFile())
                .start();
        assertThat(tar.waitFor()).isZero();
        fleet.edit("swarm {}", "swarm { autolock = true }");
        fleet.runSuccessfully("apply", "-auto-approve");

        fleet.edit(
                "engine { version = \"27.5\" }",
                "engine {\nversion = \"27.5\"\npreload = [\"base.tar\"]\non_destroy = \"uninstall\"\n}");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("preload")
                .doesNotContain("may restart", "nlock");

        fleet.edit("on_destroy", "labels = { a = \"b\" }\non_destroy");
        assertThat(fleet.runSuccessfully("plan")).as("a label is reloaded").doesNotContain("may restart");

        fleet.edit("on_destroy", "log_driver = \"local\"\non_destroy");
        ExpectedWarnings.assertRaised(ClusterWarnings.ONLY_MANAGER_LOCKED, fleet.runSuccessfully("plan"));
    }

    private void assertNothingStored() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile).filter(file -> !file.endsWith("token")))
                    .hasSizeGreaterThan(1)
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain("canary"));
        }
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.writeString(directory.resolve(path), text);
    }
}
