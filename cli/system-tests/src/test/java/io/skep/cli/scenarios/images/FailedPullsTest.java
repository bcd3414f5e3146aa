package io.skep.cli.scenarios.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.remote.CommandResult;
import io.skep.swarm.service.rollout.FailedPull;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a service whose node cannot pull the image with the credentials that the swarm has. */
class FailedPullsTest extends FleetFixture {
    private static final String IMAGE = "registry.shop/web:1";

    @BeforeEach
    void rejectTheNextTask() throws IOException {
        writeTopology("""
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                service "web" { image = "registry.shop/web:1" }
                """);
        succeed("apply", "-auto-approve");
        swarm().lacks(IMAGE);
        world.engine("m").stopTasks();

        write("docker/config.json", "{\"auths\":{\"registry.shop\":{\"auth\":\"Y2k6ZnJlc2gtdG9rZW4=\"}}}");
        skep = skep.with(Map.of("DOCKER_CONFIG", directory.resolve("docker").toString()));
    }

    @Test
    void status_quotes_the_answer_for_this_service() {
        String log =
                """
                level=error msg="pulling image failed" error="Head \\"/v2/web\\": token expired" service.id=%s
                level=error msg="pulling image failed" error="manifest unknown" service.id=other
                """.formatted(swarm().objects("services").getFirst().path("ID").asString());
        world.engine("m").answers(FailedPull.READ_LOG, new CommandResult(0, log, ""));

        assertThat(unwrap(skep.run("status").out()))
                .contains("m cannot pull the image: Head \"/v2/web\": token expired", "docker login registry.shop");
    }

    @Test
    void a_rollout_whose_task_cannot_pull_names_the_cure() throws IOException {
        swarm().lacks("registry.shop/api:1");
        write("api.hcl", "service \"api\" {\n image = \"registry.shop/api:1\"\n wait = \"20s\"\n}\n");

        assertThat(unwrap(skep.run("apply", "-auto-approve", "-target=service.api")
                        .toString()))
                .contains("m cannot pull the image", "docker login registry.shop");
    }

    @Test
    void a_plan_sends_credentials_that_the_registry_accepts() {
        assertThat(unwrappedOutput(2, "plan", "-detailed-exitcode"))
                .contains("service.web will be updated in place", "this machine's credentials")
                .doesNotContain("may restart");
    }

    @Test
    void a_plan_leaves_the_service_alone_if_the_registry_refuses_them_too() {
        world.engine("m").registry().denyImage(IMAGE, "token expired");

        assertThat(unwrappedOutput(0, "plan", "-detailed-exitcode")).contains("do not help", "token expired");
    }
}
