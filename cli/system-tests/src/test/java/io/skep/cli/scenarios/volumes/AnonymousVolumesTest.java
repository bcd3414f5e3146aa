package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.harness.TaskWrites;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that files in a task's anonymous volume are named before they are lost, and that the advice keeps them. */
@Tag("long")
class AnonymousVolumesTest extends FleetFixture {
    private static final String LOSS = "the anonymous volume at /uploads";
    private static final String HAZARD = VolumeWarnings.DATA_IN_ANONYMOUS_VOLUME.label();
    private static final String HOSTS = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "worker" {
              for_each = toset(["v", "w"])
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            """;
    private static final String SERVICE = """
            service "cms" {
              image       = "cms:1"
              replicas    = 1
              constraints = ["node.role==worker"]
              # more
            }
            """;
    private static final String STACK = """
            stack "site" {
              compose = "compose.yaml"
              # more
            }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cms:1             | cms:2
            replicas    = 1   | replicas = 0
            node.role==worker | node.role==manager
            service "cms"     | service "other"
            """)
    void a_plan_that_ends_the_task_lists_the_files_once_there_are_any(String from, String to) throws IOException {
        deploy(SERVICE);
        edit(from, to);
        assertThat(unwrappedOutput(0, "plan")).doesNotContain("anonymous");

        TaskWrites.write(world, "cms", "/uploads");

        assertThat(unwrappedOutput(0, "plan")).contains(LOSS, HAZARD).doesNotContain("No data is deleted");
    }

    @Test
    void only_status_names_the_files_while_the_task_stays() throws IOException {
        deploy(SERVICE);
        String host = TaskWrites.write(world, "cms", "/uploads").getFirst();

        assertThat(succeed("status")).contains("Service cms has data in an anonymous volume", "/uploads");
        assertThat(unwrappedOutput(0, "plan")).doesNotContain("anonymous");
        edit("replicas    = 1", "replicas = 2");
        edit("node.role==worker", "node.hostname==" + host);
        assertThat(unwrappedOutput(0, "plan")).doesNotContain("anonymous");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "restart", "stop"})
    void a_command_lists_the_files_only_for_their_host(String command) throws IOException {
        deploy(SERVICE);
        String host = TaskWrites.write(world, "cms", "/uploads").getFirst();

        assertThat(unwrappedOutput(8, command, host, "-strict", "-auto-approve"))
                .contains(LOSS, HAZARD);
        assertThat(unwrappedOutput(0, command, host.equals("v") ? "w" : "v", "-auto-approve"))
                .doesNotContain("anonymous");
    }

    @Test
    void a_rebalance_lists_the_files_and_says_that_only_one_task_keeps_them() throws IOException {
        deploy(SERVICE.replace("= 1", "= 4"));
        succeed("drain", "v", "-auto-approve");
        succeed("activate", "v", "-auto-approve");
        TaskWrites.write(world, "cms", "/uploads");

        assertThat(unwrappedOutput(0, "rebalance", "-auto-approve"))
                .contains(LOSS, "All tasks then share those files on w");
    }

    @Test
    void a_saved_plan_is_stale_once_the_task_has_written_files() throws IOException {
        deploy(SERVICE);
        edit("cms:1", "cms:2");
        succeed("plan", "-out=saved.plan");
        TaskWrites.write(world, "cms", "/uploads");

        assertThat(unwrappedOutput(5, "apply", "saved.plan")).contains("the files of cms in /uploads would be lost");

        succeed("plan", "-out=saved.plan");
        succeed("apply", "saved.plan");
    }

    @ParameterizedTest
    @CsvSource({"cms, mount {", "site_cms, anonymous_volumes = {"})
    void the_advised_lines_keep_the_files(String service, String addition) throws IOException {
        deploy(service.equals("cms") ? SERVICE : STACK);
        String host = TaskWrites.write(world, service, "/uploads").getFirst();
        String advice = succeed("plan", "-replace=service." + service);

        write("kept.hcl", TaskWrites.advised(advice, "volume \""));
        edit("# more", TaskWrites.advised(advice, addition));
        assertThat(succeed("plan", "-out=saved.plan")).doesNotContain("Warning", "cannot be undone");
        succeed("apply", "saved.plan");

        String source = new SwarmService(swarm().objects("services").getFirst())
                .template()
                .mounts()
                .getFirst()
                .source();
        assertThat(world.file(host, SimulatedVolumes.dataFile(source))).contains("rows");
        assertThat(world.engine(host).runningTasks()).hasSize(1);
        assertThat(succeed("status")).doesNotContain("anonymous");
        assertNoChanges();
    }

    @Test
    void files_that_can_be_lost_are_listed_without_a_warning() throws IOException {
        deploy(SERVICE.replace("# more", "mount { target = \"/uploads/\" }")
                + STACK.replace("# more", "anonymous_volumes = { \"cms:/uploads\" = \"\" }"));
        TaskWrites.write(world, "cms", "/uploads");
        TaskWrites.write(world, "site_cms", "/uploads");

        assertThat(succeed("status")).doesNotContain("anonymous");
        writeTopology(HOSTS);
        assertThat(unwrappedOutput(0, "plan"))
                .contains(" cms: " + LOSS, " site_cms: " + LOSS)
                .doesNotContain(HAZARD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "/uploads" = "files"       | an entry is a service with a path
            "cms:/uploads" = "./files" | an entry is a service with a path
            "blog:/uploads" = "files"  | the stack has no service blog
            "cms:/cache/" = "files"    | the service has another mount there
            """)
    void an_entry_that_does_not_fit_is_refused(String entry, String reason) throws IOException {
        write("compose.yaml", "services: { cms: { image: 'cms:1', tmpfs: /cache } }");
        writeTopology(HOSTS + STACK.replace("# more", "anonymous_volumes = { " + entry + " }"));

        assertThat(unwrappedOutput(1, "validate")).contains(reason);
    }

    private void deploy(String blocks) throws IOException {
        write("compose.yaml", "services: { cms: { image: 'cms:1', volumes: [/uploads] } }");
        writeTopology(HOSTS + blocks);
        succeed("apply", "-auto-approve");
    }
}
