package io.skep.cli.scenarios.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.remote.CommandResult;
import io.skep.swarm.image.DockerHub;
import io.skep.swarm.image.ImageName;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how often a plan asks a registry, what it says if the registry refuses, and what a shared build is called. */
class RegistryLookupsTest extends FleetFixture {
    private static final String HOST = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;

    private static final String FOLLOWERS = HOST + """
            service "cache" {
              count         = 3
              image         = "redis:7"
              resolve_image = "always"
            }
            """;

    @Test
    void a_plan_asks_once_for_an_image_that_several_services_run() throws IOException {
        deployFollowers();
        long before = lookups();

        succeed("plan", "-detailed-exitcode");

        assertThat(lookups() - before).isOne();
    }

    @Test
    void a_plan_uses_up_a_pull_on_docker_hub_only_if_the_tag_has_moved() throws IOException {
        answerHeadWith(deployFollowers());
        long before = lookups();

        succeed("plan", "-detailed-exitcode");
        assertThat(lookups()).isEqualTo(before);

        String moved = world.registry().push("redis:7");
        answerHeadWith(moved);
        assertThat(unwrappedOutput(2, "plan", "-full", "-detailed-exitcode")).contains(moved.substring(0, 19));
        assertThat(lookups() - before).isOne();
    }

    @Test
    void a_plan_names_the_cure_for_a_registry_that_refuses() throws IOException {
        deployFollowers();
        world.registry().failWith("http: server gave HTTP response to HTTPS client");

        assertThat(unwrappedOutput(0, "plan")).contains("insecure_registries").doesNotContain("\"never\"");
    }

    @Test
    void a_refused_release_names_its_cure_once() throws IOException {
        deployFollowers();
        world.registry().push("redis:8");
        world.registry().failWith("x509: certificate signed by unknown authority");
        edit("count         = 3", "count         = 1");
        edit("redis:7", "redis:8");

        assertThat(unwrap(skep.run("plan").toString()))
                .contains("Image is not available")
                .containsOnlyOnce("/etc/docker/certs.d/docker.io/ca.crt");
    }

    @Test
    void a_tag_gets_the_digest_that_the_nodes_have_pulled_if_the_rate_limit_is_used_up() throws IOException {
        String digest = world.registry().push("redis:7");
        writeTopology(HOST + "service \"first\" {\n image = \"redis:7\"\n resolve_image = \"never\"\n}\n");
        succeed("apply", "-auto-approve");
        world.registry().failWith("toomanyrequests: You have reached your pull rate limit.");
        write("second.hcl", "service \"second\" { image = \"redis:7\" }\n");

        succeed("apply", "-auto-approve");

        assertThat(skep.run("status", "-json").out()).contains("redis:7@" + digest);
    }

    @Test
    void a_build_that_services_share_is_named_after_the_stack() throws IOException {
        writeStack(
                "  migrate: { build: ./app }\n  web: { build: ./app }\n  docs: { build: { context: ./app, target: d } }\n");
        succeed("apply", "-auto-approve");

        assertThat(skep.run("status").out())
                .containsPattern("shop_web .* shop:\\p{XDigit}{12}\n")
                .containsPattern("shop_docs .* shop_docs:\\p{XDigit}{12}\n");
    }

    @Test
    void an_image_that_is_built_keeps_its_name_when_another_service_begins_to_share_it() throws IOException {
        writeStack("  web: { build: ./app }\n");
        succeed("apply", "-auto-approve");
        writeStack("  web: { build: ./app }\n  worker: { build: ./app }\n");

        assertThat(unwrappedOutput(0, "apply", "-auto-approve")).contains("1 added, 0 changed");
        succeed("plan", "-detailed-exitcode");
    }

    @Test
    void an_image_block_with_the_stacks_name_keeps_a_repository_of_its_own() throws IOException {
        writeStack("  web: { build: ./app }\n  worker: { build: ./app }\n");
        write("image.hcl", "image \"shop\" { context = \"./app\" }\n");
        succeed("apply", "-auto-approve");

        assertThat(skep.run("status").out()).containsPattern("shop_web .* shop-stack:");
    }

    private void writeStack(String services) throws IOException {
        writeTopology(
                HOST + "stack \"shop\" {\n  compose = \"compose.yaml\"\n  build = true\n  adapt { version = 2 }\n}\n");
        write("app/Dockerfile", "FROM scratch AS d\n");
        write("compose.yaml", "services:\n" + services.replace(": { build", ": { restart: always, build"));
    }

    private String deployFollowers() throws IOException {
        String digest = world.registry().push("redis:7");
        writeTopology(FOLLOWERS);
        // The simulated registry records the requests that have credentials.
        write(
                "docker/config.json",
                "{\"auths\":{\"https://index.docker.io/v1/\":{\"auth\":\"Y2k6ZnJlc2gtdG9rZW4=\"}}}");
        skep = skep.with(Map.of("DOCKER_CONFIG", directory.resolve("docker").toString()));
        succeed("apply", "-auto-approve");
        return digest;
    }

    private void answerHeadWith(String digest) {
        world.engine("m")
                .answers(
                        DockerHub.PUBLIC.digestQuery(new ImageName("redis:7"), Optional.empty()),
                        new CommandResult(0, "HTTP/2 200\r\ndocker-content-digest: " + digest + "\r\n", ""));
    }

    private long lookups() {
        return world.registry().authHeaders().stream()
                .filter(request -> request.contains("/distribution/"))
                .count();
    }
}
