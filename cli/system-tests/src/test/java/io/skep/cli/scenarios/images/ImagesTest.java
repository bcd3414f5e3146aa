package io.skep.cli.scenarios.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.warning.ServiceWarnings;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests which image a plan resolves and which image an apply deploys. */
class ImagesTest extends FleetFixture {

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

    @BeforeEach
    void createSwarm() throws IOException {
        writeTopology(FLEET);
        succeed("apply", "-auto-approve");
        writeTopology(FLEET + SERVICE);
    }

    @Test
    void a_saved_plan_pins_the_digest_even_if_the_tag_moves() {
        world.engine("m").registry().stubImage(IMAGE, FIRST_DIGEST, "linux/amd64");
        assertThat(unwrappedOutput(0, "plan", "-out", "saved")).contains(IMAGE + "@" + FIRST_DIGEST);
        world.engine("m").registry().stubImage(IMAGE, SECOND_DIGEST, "linux/amd64");

        succeed("apply", "saved");

        assertThat(deployedImage()).isEqualTo(IMAGE + "@" + FIRST_DIGEST);
        assertNoChanges();
        succeed("plan", "-detailed-exitcode", "-refresh=false");
    }

    @Test
    void warns_of_an_unresolvable_image_and_applies_it_once() {
        world.engine("m").registry().denyImage(IMAGE, "no such image");

        String plan = unwrappedOutput(0, "plan");
        ExpectedWarnings.assertRaised(ServiceWarnings.IMAGE_NOT_RESOLVED, plan);
        assertThat(plan).contains("service.web (main.hcl:7:", "no such image");
        succeed("apply", "-auto-approve");

        assertThat(deployedImage()).isEqualTo(IMAGE);
        assertThat(unwrappedOutput(0, "plan", "-detailed-exitcode")).doesNotContain("Cannot resolve image");
    }

    @Test
    void an_earlier_tag_gets_its_digest_back_if_the_registry_cannot_tell_it() throws IOException {
        world.engine("m").registry().stubImage(IMAGE, FIRST_DIGEST, "linux/amd64");
        succeed("apply", "-auto-approve");
        for (String release : List.of("-next", "-last")) {
            writeTopology(FLEET + SERVICE.replace(IMAGE, IMAGE + release));
            succeed("apply", "-auto-approve");
        }
        world.engine("m").registry().denyImage(IMAGE, "the token has expired");
        writeTopology(FLEET + SERVICE);

        assertThat(unwrappedOutput(0, "apply", "-auto-approve")).contains("the digest that it last had");

        assertThat(deployedImage()).isEqualTo(IMAGE + "@" + FIRST_DIGEST);
        assertNoChanges();
    }

    @Test
    void a_global_service_is_not_waited_for_on_nodes_of_another_platform() throws IOException {
        setNodePlatformsToAmd64();
        writeTopology(FLEET + "service \"a\" { image = \"web:1\"  mode = \"global\"  platforms = [\"linux/s390x\"] }");

        succeed("apply", "-auto-approve");

        // Swarm creates a task for each node, which then waits forever.
        assertThat(swarm().objects("tasks"))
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
        succeed("plan", "-exclude=service.web");
    }

    private void setNodePlatformsToAmd64() {
        world.swarms()
                .forEach(swarm -> swarm.objects("nodes")
                        .forEach(node -> ((ObjectNode) node.path("Description"))
                                .set(
                                        "Platform",
                                        EngineJson.object().put("OS", "linux").put("Architecture", "x86_64"))));
    }

    private String deployedImage() {
        return swarm().objects("services")
                .getFirst()
                .at("/Spec/TaskTemplate/ContainerSpec/Image")
                .asString("");
    }
}
