package io.skep.cli.scenarios.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what happens when a registry's password changes, or this machine has no login. */
@Tag("long")
class RegistryLoginsTest extends FleetFixture {
    private static final List<String> NODES = List.of("m", "a");

    private String api = "";

    @BeforeEach
    void release() throws IOException {
        api = "registry.shop/api:1@" + world.registry().push("registry.shop/api:1");
        world.registry().push("registry.shop/api:2");
        world.registry().requireLogin("ci", "old");
        logIn("old");
        skep = skep.with(Map.of("DOCKER_CONFIG", directory.resolve("docker").toString()));
        writeTopology("""
                host "all" {
                  for_each = { m = "manager", a = "worker" }
                  name     = each.key
                  driver "simulated" {}
                  engine {}
                  swarm { role = each.value }
                }
                service "api" {
                  image      = "registry.shop/api:1"
                  env        = { LEVEL = "info" }
                  keep_image = true
                }
                service "web" {
                  image = "nginx:1"
                  env   = { COLOR = "red" }
                }
                """);
        succeed("apply", "-auto-approve");
    }

    @Test
    void a_release_of_another_service_renews_the_login_and_restarts_no_task() throws IOException {
        changePassword();
        List<String> tasks = tasksOfApi();
        edit("red", "blue");

        succeed("apply", "-auto-approve");

        assertThat(loginsSent()).singleElement().asString().contains("\"new\"");
        assertThat(tasksOfApi()).isEqualTo(tasks);
        assertThat(unwrappedOutput(0, "plan")).contains("No changes");
    }

    @Test
    void an_apply_that_only_restores_a_pruned_image_renews_the_login_during_a_hold() throws IOException {
        edit("info", "debug");
        succeed("apply", "-auto-approve");
        succeed("rollback", "api", "-auto-approve");
        changePassword();
        pruneIdleNode();
        List<String> tasks = tasksOfApi();

        succeed("apply", "-auto-approve");

        assertThat(loginsSent().getLast()).contains("\"new\"");
        assertThat(tasksOfApi()).isEqualTo(tasks);
        assertThat(unwrappedOutput(0, "plan")).contains("No changes", "release-held");
    }

    @Test
    void an_outdated_login_does_not_replace_that_of_the_swarm() throws IOException {
        logIn("outdated");
        edit("red", "blue");

        succeed("apply", "-auto-approve");

        assertThat(loginsSent()).isEmpty();
    }

    @Test
    void without_a_login_the_plan_refuses_a_new_variable_and_a_new_tag_after_a_prune() throws IOException {
        pruneIdleNode();
        write("docker/config.json", "{}");

        edit("info", "debug");
        assertPlanAsksForLogin();
        edit("api:1", "api:2");
        assertPlanAsksForLogin();
    }

    private void assertPlanAsksForLogin() {
        RunResult result = skep.run("plan");

        assertThat(result.exit()).isNotZero();
        assertThat(unwrap(result.out() + result.err()))
                .contains("Image is not available", "docker login registry.shop");
    }

    private void changePassword() throws IOException {
        world.registry().requireLogin("ci", "new");
        logIn("new");
    }

    private void logIn(String password) throws IOException {
        String login = Base64.getEncoder().encodeToString(("ci:" + password).getBytes(UTF_8));
        write("docker/config.json", "{\"auths\":{\"registry.shop\":{\"auth\":\"" + login + "\"}}}");
    }

    /** Returns the logins that came with updates of services. */
    private List<String> loginsSent() {
        return world.registry().authHeaders().stream()
                .filter(request -> request.contains("/update "))
                .map(request -> new String(Base64.getUrlDecoder().decode(request.split(" ", 2)[1]), UTF_8))
                .toList();
    }

    private List<String> tasksOfApi() {
        return swarm().objects("tasks").stream()
                .filter(task -> task.at("/Spec/ContainerSpec/Image").asString().equals(api))
                .map(task -> task.path("ID").asString())
                .toList();
    }

    private void pruneIdleNode() {
        String idle = NODES.stream()
                .filter(node -> world.engine(node).runningTasks().stream().noneMatch(tasksOfApi()::contains))
                .findFirst()
                .orElseThrow();
        world.engine(idle).images().remove(api);
    }
}
