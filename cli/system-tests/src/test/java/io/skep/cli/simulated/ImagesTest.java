package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.engineapi.EngineJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Tests which image a plan resolves and which image an apply deploys. */
class ImagesTest {

    private static final String FLEET = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;
    private static final String SERVICE = """
            service "web" {
              image = "registry.shop/web:2"
            }
            """;
    private static final String IMAGE = "registry.shop/web:2";
    private static final String FIRST_DIGEST = "sha256:" + "1".repeat(64);
    private static final String SECOND_DIGEST = "sha256:" + "2".repeat(64);

    @TempDir
    private Path directory;

    private SimulatedWorld world = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.NONE);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void createSwarm() throws IOException {
        FakePace clock = new FakePace();
        world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, Fate.NONE);
        skep = new SimulatedSkep(directory, world, clock);
        Files.writeString(directory.resolve("main.hcl"), FLEET);
        runSuccessfully("apply", "-auto-approve");
        Files.writeString(directory.resolve("main.hcl"), FLEET + SERVICE);
    }

    @Test
    void a_saved_plan_pins_the_digest_even_if_the_tag_moves() {
        world.engine("m").registry().stubImage(IMAGE, FIRST_DIGEST, "linux/amd64");
        assertThat(runSuccessfully("plan", "-out", "saved")).contains(IMAGE + "@" + FIRST_DIGEST);
        world.engine("m").registry().stubImage(IMAGE, SECOND_DIGEST, "linux/amd64");

        runSuccessfully("apply", "saved");

        assertThat(deployedImage()).isEqualTo(IMAGE + "@" + FIRST_DIGEST);
        runSuccessfully("plan", "-detailed-exitcode");
        runSuccessfully("plan", "-detailed-exitcode", "-refresh=false");
    }

    @Test
    void warns_of_an_unresolvable_image_and_applies_it_once() {
        world.engine("m").registry().denyImage(IMAGE, "no such image");

        String plan = runSuccessfully("plan");
        assertThat(plan).contains("Cannot resolve image", "service.web (main.hcl:7:", "no such image");
        runSuccessfully("apply", "-auto-approve");

        assertThat(deployedImage()).isEqualTo(IMAGE);
        assertThat(runSuccessfully("plan", "-detailed-exitcode")).doesNotContain("Cannot resolve image");
    }

    @Test
    void a_global_service_is_not_waited_for_on_nodes_of_another_platform() throws IOException {
        setNodePlatformsToAmd64();
        Files.writeString(
                directory.resolve("main.hcl"),
                FLEET + "service \"a\" { image = \"web:1\"  mode = \"global\"  platforms = [\"linux/s390x\"] }");

        runSuccessfully("apply", "-auto-approve");

        // Swarm creates a task for each node, which then waits forever.
        assertThat(world.swarms().iterator().next().objects("tasks"))
                .isNotEmpty()
                .allSatisfy(
                        task -> assertThat(task.at("/Status/Err").asString("")).contains("unsupported platform"));
    }

    @Test
    void rejects_an_image_that_no_node_can_run_unless_its_service_is_excluded() {
        setNodePlatformsToAmd64();
        world.engine("m").registry().stubImage(IMAGE, FIRST_DIGEST, "linux/s390x");

        RunResult refused = skep.run("plan");

        assertThat(refused.exit()).isNotZero();
        assertThat(refused.out() + refused.err())
                .contains("No node can run the image", "main.hcl:7:", "m is linux/amd64");
        runSuccessfully("plan", "-exclude=service.web");
    }

    private void setNodePlatformsToAmd64() {
        world.swarms()
                .forEach(swarm -> swarm.objects("nodes")
                        .forEach(node -> ((ObjectNode) node.path("Description"))
                                .set(
                                        "Platform",
                                        EngineJson.object().put("OS", "linux").put("Architecture", "x86_64"))));
    }

    private String runSuccessfully(String... args) {
        RunResult result = skep.run(args);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    private String deployedImage() {
        return world.swarms()
                .iterator()
                .next()
                .objects("services")
                .getFirst()
                .at("/Spec/TaskTemplate/ContainerSpec/Image")
                .asString("");
    }
}
