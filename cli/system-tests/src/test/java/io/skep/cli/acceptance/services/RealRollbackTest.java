package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.compose.PrivateRegistry;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Releases a stack on one moving tag to three hosts, while a client requests its web service. It runs alone, because a
 * CPU-starved node drops requests.
 */
@Tag("slow")
@Tag("services")
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealRollbackTest {
    private static final Lab LAB = new Lab("back");
    private static final List<String> HOSTS = List.of("a", "b", "c");
    private static final String IMAGE = "10.213.143.5:5000/app";
    private static final String CRASHING = "2";

    private static final String SERVERS = """
            skep { name = "back" }
            host "all" {
              for_each = { a = 11, b = 12, c = 13 }
              name     = each.key
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
                subnet      = "10.213.143.0/24"
                address     = "10.213.143.${each.value}"
              }
              engine {}
              swarm { role = "manager" }
            }
            """;

    private static final String STACK = """
            stack "shop" {
              compose       = "compose.yaml"
              resolve_image = "always"
              keep_image    = true
            }
            """;

    /** A web task goes on answering for a moment after it is told to stop, as a server that drains does. */
    private static final String COMPOSE = """
            x-app: &app
              image: 10.213.143.5:5000/app:main
              secrets: [token]
              stop_grace_period: 5s
            services:
              migrate:
                <<: *app
                entrypoint: [sh, -c, "echo migrated to $$RELEASE"]
                deploy: { mode: replicated-job, restart_policy: { condition: none } }
              web:
                <<: *app
                entrypoint:
                  - sh
                  - -c
                  - |
                    [ "$$RELEASE" != 2 ] || exit 1
                    mkdir -p /site && echo "$$RELEASE" > /site/index.html && httpd -p 80 -h /site
                    trap 'sleep 3; exit' TERM; sleep 99999 & wait
                healthcheck: { test: [CMD, wget, -qO-, "http://127.0.0.1/"], interval: 1s, timeout: 10s }
                deploy:
                  replicas: 2
                  endpoint_mode: dnsrr
                  update_config: { order: start-first, failure_action: rollback }
              worker:
                <<: *app
                entrypoint: [sh, -c, "trap exit TERM; sleep 99999 & wait"]
                deploy: { endpoint_mode: dnsrr }
              report:
                <<: *app
                entrypoint: ["true"]
                x-skep: { schedule: "0 0 29 2 *" }
                deploy: { mode: replicated-job, restart_policy: { condition: none } }
              client:
                image: 10.213.143.5:5000/app:1
                entrypoint: [sh, -c, "trap exit TERM; while :; do timeout 5 wget -qO- http://web/ || echo lost; sleep 0.1; done"]
                deploy: { endpoint_mode: dnsrr }
            secrets:
              token: { file: token.txt }
            """;

    @TempDir
    private static Path root;

    private static Example example;
    private static Skep skep;
    private static Instant loadedSince = Instant.MAX;

    @BeforeAll
    static void releaseFirstVersion() throws IOException, InterruptedException {
        example = Example.fromText(SERVERS, LAB.topology(), root);
        skep = example.skep();
        skep.succeed("apply", "-auto-approve");
        new Shell(root, Map.of("CLONE", System.getProperty("skep.home")))
                .succeed("cp -R \"$CLONE\"/cli/system-tests/src/test/resources/compose-on-hosts/images .");
        PrivateRegistry registry = new PrivateRegistry(LAB, "10.213.143.5", root.resolve("images"));
        registry.start();
        for (String host : HOSTS) {
            on(host, registry.trustCommand());
        }
        on("a", registry.loginCommand());
        Files.write(root.resolve("config.json"), on("a", "cat /root/.docker/config.json"));
        skep = example.skep(Map.of("DOCKER_CONFIG", root.toString()));
        Files.writeString(example.directory().resolve("compose.yaml"), COMPOSE);
        example.append(STACK);
        push("1");
        skep.succeed("apply", "-auto-approve");
        Await.that("the client reaches the web service")
                .until(RealRollbackTest::allReplies, replies -> replies.contains("1"));
        loadedSince = Instant.now();
    }

    @AfterAll
    static void removeHosts() throws InterruptedException {
        LAB.removeAll();
    }

    @Test
    @Order(1)
    void a_release_whose_web_service_crashes_goes_back_as_a_whole_and_is_not_kept() throws Exception {
        push(CRASHING);

        assertThat(unwrap(skep.run("apply", "-auto-approve").text())).contains("Rolled back stack shop to release 1");

        assertThat(inWorker()).containsExactly("1 token-1");
        assertThat(unwrap(skep.succeed("releases"))).contains("1 live").doesNotContain("2 kept");
        assertThat(on("a", "docker service logs --raw shop_migrate")).containsOnlyOnce("migrated to 1");
    }

    @Test
    @Order(2)
    void a_release_that_serves_goes_back_without_the_registry_and_a_plain_apply_keeps_it_so() throws Exception {
        push("3");
        skep.succeed("apply", "-auto-approve");
        Await.that("the client gets the new release")
                .until(RealRollbackTest::allReplies, replies -> replies.contains("3"));

        LAB.docker("kill", "back-registry");
        Files.delete(example.directory().resolve("token.txt"));
        assertThat(skep.succeed("rollback", "shop", "-auto-approve")).contains("secrets: token");
        LAB.docker("start", "back-registry");

        assertThat(inWorker()).containsExactly("1 token-1");
        assertThat(imageOf("report")).isEqualTo(imageOf("worker")).isEqualTo(imageOf("web"));
        Files.writeString(example.directory().resolve("token.txt"), "token-3");
        assertThat(skep.succeed("apply", "-auto-approve")).contains("release-held");
        assertThat(inWorker()).containsExactly("1 token-1");
    }

    @Test
    @Order(3)
    void an_earlier_release_comes_back_with_todays_secret_and_no_request_was_lost() throws Exception {
        push("4");
        skep.succeed("apply", "-auto-approve");
        assertThat(inWorker()).containsExactly("4 token-4");
        skep.succeed("plan", "-detailed-exitcode");

        assertThat(unwrap(skep.succeed("rollback", "shop", "-to=3", "-auto-approve")))
                .contains("gets today's secrets");

        assertThat(inWorker()).containsExactly("3 token-4");
        List<String> replies = on("a", "docker service logs --raw --since " + loadedSince + " shop_client");
        assertThat(replies).containsOnly("1", "3", "4");
    }

    /** The managers judge ports and the size of a config, so these services need no task. */
    @Test
    @Order(4)
    void a_stack_that_is_larger_than_a_config_swaps_its_ports_back() throws Exception {
        example.append("stack \"idle\" { compose = \"idle.yaml\" }\n");
        releaseIdle(List.of(8080, 8081));
        releaseIdle(List.of(8082, 8080));
        releaseIdle(List.of(8081, 8080));
        assertThat(on("a", "docker config ls --quiet --filter name=skep-release-idle-1-"))
                .hasSize(2);

        skep.succeed("rollback", "idle", "-to=1", "-auto-approve");

        assertThat(
                        on(
                                "a",
                                "docker service inspect --format '{{range .Spec.EndpointSpec.Ports}}{{.PublishedPort}}{{end}}' idle_app0 idle_app1"))
                .containsExactly("8080", "8081");
    }

    private static void releaseIdle(List<Integer> ports) throws IOException, InterruptedException {
        StringBuilder compose = new StringBuilder("services:\n");
        Random random = new Random(1);
        for (int index = 0; index < 8; index++) {
            byte[] noise = new byte[70_000];
            random.nextBytes(noise);
            compose.append(
                    "  app%d: { image: '%s:1', deploy: { replicas: 0 }, ports: [%s], environment: { RULES: '%s' } }\n"
                            .formatted(
                                    index,
                                    IMAGE,
                                    index < ports.size() ? "'" + ports.get(index) + ":80'" : "",
                                    Base64.getEncoder().encodeToString(noise)));
        }
        Files.writeString(example.directory().resolve("idle.yaml"), compose);
        skep.succeed("apply", "-auto-approve", "-target=stack.idle");
    }

    /** Moves the tag to a new image, and rotates the secret with it. */
    private static void push(String release) throws IOException, InterruptedException {
        Files.writeString(example.directory().resolve("token.txt"), "token-" + release);
        on("a", """
                container=$(docker create %1$s:1)
                docker commit --change 'ENV RELEASE=%2$s' "$container" %1$s:main && docker rm "$container"
                docker push %1$s:main""".formatted(IMAGE, release));
    }

    private static List<String> inWorker() throws InterruptedException {
        return skep.succeed("exec", "-service=shop_worker", "--", "sh", "-c", "echo $RELEASE $(cat /run/secrets/token)")
                .lines()
                .filter(line -> line.contains(" token-"))
                .toList();
    }

    private static List<String> allReplies() throws InterruptedException {
        return on("a", "docker service logs --raw shop_client");
    }

    private static String imageOf(String service) throws InterruptedException {
        return on("a", "docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}' shop_" + service)
                .getFirst();
    }

    private static String unwrap(String text) {
        return text.replaceAll("\\s+", " ");
    }

    private static List<String> on(String host, String line) throws InterruptedException {
        return LAB.exec(host, "sh", "-c", line);
    }
}
