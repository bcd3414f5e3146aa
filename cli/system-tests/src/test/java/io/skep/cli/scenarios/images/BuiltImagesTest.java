package io.skep.cli.scenarios.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.Fleet;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.fake.FakePace;
import io.skep.plans.image.ImageArchive;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.ServiceWarnings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests {@code image} blocks on the simulated fleet, whose nodes reject a task if they are missing its built image. */
@Tag("long")
class BuiltImagesTest {
    private static final String BLOCKS = """
            image "app" {
              context = "./app"
            }
            service "web" {
              image = image.app.name
              mode  = "global"
            }
            """;
    private static final String CONTEXT = "context = \"./app\"";
    private static final String GLOBAL = "mode  = \"global\"";

    @TempDir
    private Path directory;

    @BeforeEach
    void writeSource() throws IOException {
        write("app/Dockerfile", "FROM scratch\nCOPY . /\n");
        write("app/.dockerignore", "*.log\n");
        write("app/page", "1");
    }

    @Test
    void rolls_out_a_change_of_content_keeps_the_images_of_the_kept_releases_and_prunes_older_ones()
            throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);
        String first = deployed(fleet);
        assertThat(first).matches("localhost:0/shop/app:[0-9a-f]{12}");
        write("app/debug.log", "ignored");
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        write("app/page", "2");
        String plan = fleet.runSuccessfully("plan", "-out=saved");
        fleet.runSuccessfully("apply", "saved");
        String second = deployed(fleet);
        assertThat(plan).contains("\"" + first + "\" -> \"" + second + "\"");
        List<String> later = new ArrayList<>();
        for (int release = 3; release <= 7; release++) {
            write("app/page", Integer.toString(release));
            fleet.runSuccessfully("apply", "-auto-approve");
            later.add(deployed(fleet));
        }

        assertThat(fleet.world.names())
                .hasSize(3)
                .allSatisfy(host ->
                        assertThat(images(fleet, host)).containsAll(later).doesNotContain(first));
        assertConverged(fleet);
    }

    @Test
    void a_node_has_the_current_and_the_running_image_before_it_joins() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);
        String first = deployed(fleet);
        fleet.edit("count = 2", "count = 3");
        write("app/page", "2");

        String output = fleet.runSuccessfully("apply", "-auto-approve", "-parallelism=1");

        assertThat(output).containsSubsequence("Copy images to w-2", "Join w-2");
        assertThat(images(fleet, "w-2")).containsExactlyInAnyOrder(first, deployed(fleet));
        assertConverged(fleet);
    }

    @Test
    void a_removed_node_is_drained_before_a_rollout_that_also_rotates_a_config() throws IOException {
        Fleet fleet = new Fleet(
                directory,
                BLOCKS.replace(GLOBAL, GLOBAL + "\nconfig { \nsource = config.site\ntarget = \"/site\"\n}") + """
                config "site" { value = "one" }
                """);
        fleet.edit("count = 2", "count = 1");
        fleet.edit("\"one\"", "\"two\"");
        write("app/page", "2");

        assertThat(stepsBefore(fleet, "Drain w-1")).contains("Build image app");
        assertThat(stepsBefore(fleet, "Update service web")).contains("Drain w-1");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertConverged(fleet);
    }

    @Test
    void a_node_that_a_new_role_excludes_is_demoted_before_the_rollout() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS.replace(GLOBAL, GLOBAL + "\nconstraints = [\"node.role==manager\"]"));
        fleet.edit("role = \"worker\"", "role  = \"manager\"");
        fleet.runSuccessfully("apply", "-auto-approve");
        fleet.edit("role  = \"manager\"", "role = \"worker\"");
        write("app/page", "2");

        assertThat(stepsBefore(fleet, "Update service web"))
                .filteredOn(title -> title.startsWith("Demote "))
                .hasSize(2);
        fleet.runSuccessfully("apply", "-auto-approve");
        assertConverged(fleet);
    }

    @Test
    void a_removed_node_is_drained_before_a_rollout_only_if_it_cannot_pull_the_image() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.edit("count = 2", "count = 1");
        fleet.edit("swarm {}", """
                swarm {}
                service "pulled" { image = "web:1" }
                service "preloaded" {
                  image         = "web:1"
                  resolve_image = "never"
                }
                """);

        assertThat(stepsBefore(fleet, "Create service preloaded")).contains("Drain w-1");
        assertThat(stepsBefore(fleet, "Create service pulled")).doesNotContain("Drain w-1");
    }

    @Test
    void replacing_hosts_leaves_the_service_and_the_image_alone() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);

        String output = fleet.runSuccessfully("apply", "-auto-approve", "-replace=host.w[0]", "-replace=host.w[1]");

        assertThat(output)
                .contains("Will keep serving: web (from its other nodes)")
                .doesNotContain("service.web", "Build image");
        assertThat(images(fleet, "w-1")).containsExactly(deployed(fleet));
        assertConverged(fleet);
    }

    @Test
    void builds_before_an_upgrade_of_its_build_host_drains_any_node() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS.replace(CONTEXT, CONTEXT + "\nbuild_host = host.m"));
        write("app/page", "2");
        fleet.edit("27.5", "28.5");

        String output = fleet.runSuccessfully("apply", "-auto-approve", "-parallelism=1");

        assertThat(output.indexOf("Build image app on m")).isBetween(0, output.indexOf("Drain "));
        assertConverged(fleet);
    }

    @Test
    void the_plan_reports_a_wrong_build_host_and_a_missing_archive() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS + "host \"bare\" {\ndriver \"simulated\" {}\n}\n");

        fleet.edit(CONTEXT, CONTEXT + "\nbuild_host = \"typo\"");
        assertThat(fleet.runExpecting(8, "plan"))
                .containsIgnoringWhitespaces("host.typo, which is not in the topology");
        fleet.edit("\"typo\"", "host.bare");
        assertThat(fleet.runExpecting(8, "plan")).containsIgnoringWhitespaces("host.bare, which has no engine block");
        fleet.edit("build_host = host.bare", "preload = [\"typo.tar\"]");
        ExpectedWarnings.assertRaised(ServiceWarnings.BUILD_PRELOAD_MISSING, fleet.runExpecting(8, "plan"));
        ImageArchive.writeEmpty(directory.resolve("typo.tar"));
        assertThat(fleet.runExpecting(0, "plan")).doesNotContain("Image archive not found");
    }

    @Test
    void a_missing_image_is_drift_of_one_node() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);
        fleet.world.engine("w-0").images().remove(deployed(fleet));

        assertThat(fleet.runExpecting(2, "plan", "-full", "-detailed-exitcode"))
                .contains("node_images.w[0]")
                .doesNotContain("w[1]", "service.web");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(images(fleet, "w-0")).containsExactly(deployed(fleet));
    }

    @Test
    void asks_no_registry_and_skips_the_nodes_that_constraints_exclude() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS.replace(GLOBAL, GLOBAL + "\nconstraints = [\"node.role==worker\"]"));
        assertThat(images(fleet, "m")).isEmpty();
        fleet.world.engine("m").registry().denyImage(deployed(fleet), "the registry was asked");
        fleet.edit("node.role==worker\"]", "node.role==manager\"]\nresolve_image = \"always\"");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).doesNotContain("the registry was asked");

        assertThat(images(fleet, "m")).containsExactly(deployed(fleet));
        assertThat(images(fleet, "w-0")).isEmpty();
        assertConverged(fleet);
    }

    @Test
    void refuses_a_wrong_architecture_in_the_plan_unless_the_service_avoids_those_nodes() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.world.engine("w-1").answers(Command.readOnly("uname", "-m"), new CommandResult(0, "aarch64\n", ""));
        fleet.edit("swarm {}", "swarm {}\n" + BLOCKS.replace(GLOBAL, "replicas = 1"));

        assertThat(fleet.runExpecting(1, "plan"))
                .contains("Wrong architecture", "image.app is built for linux/amd64, but w-1 is linux/arm64");

        fleet.edit("replicas = 1", "platforms = [\"linux/amd64\"]");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(images(fleet, "w-1")).isEmpty();
        assertConverged(fleet);
        fleet.edit(CONTEXT, CONTEXT + "\nplatform = \"linux/riscv64\"");
        assertThat(fleet.runExpecting(1, "plan")).contains("built for linux/riscv64, but m is linux/amd64");
    }

    @Test
    void a_saved_plan_builds_nothing_but_the_files_that_it_saw() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);
        String first = deployed(fleet);
        write("app/page", "2");
        fleet.runSuccessfully("plan", "-out=saved");
        write("app/page", "3");

        RunResult failed = fleet.run("apply", "saved");

        assertThat(failed.exit()).isNotZero();
        assertThat(failed.out() + failed.err()).contains("changed after the plan was created");
        assertThat(deployed(fleet)).isEqualTo(first);
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(images(fleet, "m")).containsExactly(first, deployed(fleet));
        assertConverged(fleet);
    }

    @Test
    void a_failed_build_keeps_a_service_that_does_not_use_the_image_from_changing() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS + "service \"db\" { image = \"db:1\" }\n");
        fleet.edit("db:1", "db:2");
        write("app/page", "2");
        fleet.runSuccessfully("plan", "-out=saved");
        write("app/page", "3");

        assertThat(fleet.run("apply", "saved").exit()).isNotZero();

        assertThat(fleet.swarm().objects("services").stream().map(BuiltImagesTest::imageOf))
                .anyMatch(image -> image.startsWith("db:1"));
    }

    @Test
    void another_build_host_builds_again_because_it_may_have_another_architecture() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);
        String first = deployed(fleet);
        fleet.edit(CONTEXT, CONTEXT + "\nbuild_host = host.m");

        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(deployed(fleet)).isNotEqualTo(first);
        assertConverged(fleet);
    }

    @Test
    void destroying_a_host_spares_the_service_and_destroying_the_image_spares_the_nodes() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);

        fleet.runSuccessfully("destroy", "-auto-approve", "-target=host.w[1]");
        assertThat(images(fleet, "m")).containsExactly(deployed(fleet));
        fleet.runSuccessfully("destroy", "-auto-approve", "-target=image.app");

        assertThat(fleet.swarm().objects("nodes")).hasSize(2);
        assertThat(fleet.swarm().objects("services")).isEmpty();
        assertThat(images(fleet, "m")).isEmpty();
        fleet.runSuccessfully("apply", "-auto-approve");
        assertConverged(fleet);
    }

    @Test
    void a_sensitive_argument_changes_the_image_and_is_stored_nowhere() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.edit(
                "swarm {}",
                "swarm {}\nvariable \"token\" { sensitive = true }\n"
                        + BLOCKS.replace(CONTEXT, CONTEXT + "\nargs = { TOKEN = var.token, MODE = \"fast\" }"));
        String accept = "-accept=secret-in-image";
        String output = fleet.runSuccessfully("plan", "-var=token=canary-1", "-out=saved", accept)
                + fleet.runSuccessfully("apply", "-var=token=canary-1", accept, "saved");
        String first = deployed(fleet);
        fleet.runSuccessfully("plan", "-var=token=canary-1", "-detailed-exitcode");
        output += fleet.runSuccessfully("apply", "-var=token=canary-2", "-auto-approve", accept);

        assertThat(deployed(fleet)).isNotEqualTo(first);
        assertThat(output).contains("fast").doesNotContain("canary");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .doesNotContain("canary"));
        }
    }

    @Test
    void follows_its_base_archive_its_base_image_and_values_that_are_known_after_apply() throws IOException {
        ImageArchive.writeEmpty(directory.resolve("empty.tar"));
        write("base/Dockerfile", "FROM scratch\n");
        Fleet fleet = new Fleet(
                directory,
                """
                archive "os" {
                  file  = "os.tar"
                  build = ["cp", "empty.tar", "os.tar"]
                }
                image "base" {
                  context = "base"
                  preload = [archive.os.file]
                }
                """ + BLOCKS.replace(CONTEXT, CONTEXT + "\nargs = { BASE = image.base.name, API = host.m.address }"));
        String first = deployed(fleet);
        assertConverged(fleet);

        Files.delete(directory.resolve("os.tar"));
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(deployed(fleet)).isEqualTo(first);
        write("base/Dockerfile", "FROM scratch\nENV A=1\n");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(deployed(fleet)).isNotEqualTo(first);
        assertConverged(fleet);
    }

    @Test
    void replace_forces_a_new_build_and_a_rollout() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS);
        String first = deployed(fleet);

        fleet.runSuccessfully("plan", "-replace=image.app", "-out=replace.plan");
        fleet.runSuccessfully("apply", "replace.plan");

        assertThat(images(fleet, "m")).hasSize(2).containsExactly(first, deployed(fleet));
        assertConverged(fleet);
    }

    @Test
    void removing_an_image_removes_it_from_the_nodes_and_destroy_needs_no_source() throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS + "image \"tool\" { context = \"app\" }\n");
        assertThat(images(fleet, "m")).hasSize(2);
        fleet.edit("image \"tool\" { context = \"app\" }", "");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(images(fleet, "m")).containsExactly(deployed(fleet));

        Files.delete(directory.resolve("app/Dockerfile"));
        assertThat(fleet.runExpecting(1, "plan"))
                .contains("Cannot read the build context", "Dockerfile does not exist");
        fleet.runSuccessfully("destroy", "-auto-approve", "-target=image.app");

        assertThat(fleet.world.names())
                .hasSize(3)
                .allSatisfy(host -> assertThat(images(fleet, host)).isEmpty());
        fleet.runSuccessfully("destroy", "-auto-approve");
        assertThat(fleet.world.names()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                  | true
            build_host = host.m | false
            """)
    void a_destroy_leaves_the_images_to_the_machines_that_it_deletes(String builder, boolean cleansBuilder)
            throws IOException {
        Fleet fleet = new Fleet(directory, BLOCKS.replace(CONTEXT, CONTEXT + "\n" + builder));

        String output = fleet.runSuccessfully("destroy", "-auto-approve");

        assertThat(output).doesNotContain("Remove images from", "stays on");
        assertThat(output.contains("Remove image app")).isEqualTo(cleansBuilder);
        assertThat(fleet.world.names()).isEmpty();
    }

    @Test
    void a_stack_builds_its_services_with_paths_relative_to_its_file() throws IOException {
        write("deploy/compose.yaml", """
                services:
                  web: { build: ../app, image: shop/web }
                  worker: { image: shop/web }
                """);
        write("deploy/more.yaml", "services: { web: { build: { args: [MODE=fast, UNSET] } } }");
        Fleet fleet = new Fleet(directory, """
                stack "s" {
                  compose = ["deploy/compose.yaml", "deploy/more.yaml"]
                  build   = true
                  strict  = true
                }
                """);

        assertThat(fleet.swarm().objects("services").stream().map(BuiltImagesTest::imageOf))
                .hasSize(2)
                .containsOnly(images(fleet, "m").getFirst());
        assertThat(fleet.runSuccessfully("state", "show", "image.s_web"))
                .contains("fast")
                .doesNotContain("UNSET");
        assertConverged(fleet);
        write("deploy/more.yaml", "services: { web: { build: { ssh: [default] } } }");
        assertThat(fleet.runExpecting(1, "validate"))
                .contains("services.web.build.ssh", "cannot build with this setting");
    }

    @Test
    void skep_test_builds_nothing_and_reads_the_real_context() throws IOException {
        write("main.hcl", """
                host "m" {
                  driver "lab" {}
                  engine {}
                  swarm { role = "manager" }
                }
                """ + BLOCKS);
        write("tests/main.skeptest.hcl", """
                run "deploys" {
                  assert {
                    condition     = startswith(image.app.name, "localhost:0/")
                    error_message = "not built"
                  }
                }
                """);

        RunResult result = new SimulatedSkep(directory, new FakePace()).run("test");

        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).contains("1 passed");
    }

    /** Plans, and returns the titles of all steps that must complete before the given one starts. */
    private List<String> stepsBefore(Fleet fleet, String title) throws IOException {
        fleet.runSuccessfully("plan", "-out=saved");
        Map<String, PlannedStep> steps = PlanFile.read(
                        directory.resolve("saved"),
                        Components.withFleet(fleet.world).types(),
                        StateEncryption.NONE)
                .steps()
                .stream()
                .collect(Collectors.toMap(PlannedStep::id, step -> step));
        PlannedStep last = steps.values().stream()
                .filter(step -> step.step().title().equals(title))
                .findFirst()
                .orElseThrow();
        Set<PlannedStep> earlier = new HashSet<>();
        Deque<String> remaining = new ArrayDeque<>(last.predecessors());
        while (!remaining.isEmpty()) {
            PlannedStep step = Objects.requireNonNull(steps.get(remaining.pop()));
            if (earlier.add(step)) {
                remaining.addAll(step.predecessors());
            }
        }
        return earlier.stream().map(step -> step.step().title()).toList();
    }

    private static void assertConverged(Fleet fleet) {
        assertThat(fleet.swarm().objects("tasks"))
                .noneMatch(task -> task.at("/Status/Err").asString("").startsWith("No such image"));
        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).doesNotContain("outside");
    }

    private static List<String> images(Fleet fleet, String host) {
        return fleet.world.engine(host).images().names();
    }

    private static String deployed(Fleet fleet) {
        return imageOf(fleet.swarm().objects("services").getFirst());
    }

    private static String imageOf(ObjectNode service) {
        return service.at("/Spec/TaskTemplate/ContainerSpec/Image").asString();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.writeString(directory.resolve(path), text);
    }
}
