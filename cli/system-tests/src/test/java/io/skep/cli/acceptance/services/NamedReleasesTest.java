package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.compose.PrivateRegistry;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Releases a stack from two clones of a Git repository to three hosts, while a client requests its web service. It runs
 * alone, because a CPU-starved node drops requests.
 */
@Tag("slow")
@Tag("services")
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NamedReleasesTest {
    private static final Lab LAB = new Lab("named");
    private static final List<String> HOSTS = List.of("a", "b", "c");
    private static final String IMAGE = "10.213.147.5:5000/app";
    private static final String REGISTRY_CONTAINER = "named-registry";

    private static final String SERVERS = """
            skep { name = "named" }
            host "all" {
              for_each = { a = 11, b = 12, c = 13 }
              name     = each.key
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
                subnet      = "10.213.147.0/24"
                address     = "10.213.147.${each.value}"
              }
              engine {}
              swarm { role = "manager" }
            }
            """;

    /** A web task goes on answering for a moment after it is told to stop. The worker's old task stops first. */
    private static final String COMPOSE = """
            x-app: &app
              image: 10.213.147.5:5000/app:v1
              stop_grace_period: 5s
            services:
              web:
                <<: *app
                environment: { GREETING: hello }
                entrypoint:
                  - sh
                  - -c
                  - |
                    mkdir -p /site && echo "$$RELEASE$$BANNER" > /site/index.html && httpd -p 80 -h /site
                    trap 'sleep 3; exit' TERM; sleep 99999 & wait
                healthcheck: { test: [CMD, wget, -qO-, "http://127.0.0.1/"], interval: 1s, timeout: 10s }
                deploy:
                  replicas: 2
                  endpoint_mode: dnsrr
                  update_config: { order: start-first, monitor: 1s }
              worker:
                <<: *app
                entrypoint: [sh, -c, "trap exit TERM; sleep 99999 & wait"]
                deploy:
                  endpoint_mode: dnsrr
                  update_config: { order: stop-first, monitor: 1s }
              client:
                image: 10.213.147.5:5000/app:1
                entrypoint: [sh, -c, "trap exit TERM; while :; do timeout 5 wget -qO- http://web/ || echo lost; sleep 0.1; done"]
                deploy: { endpoint_mode: dnsrr }
            """;

    /** The abbreviated commit of each release, from the first. */
    private static final List<String> COMMITS = new ArrayList<>();

    @TempDir
    private static Path root;

    private static Checkout ann;
    private static Checkout bob;
    private static Instant loadedSince = Instant.MAX;

    /** One user's clone. A shared directory stands in for the backend, and the encrypted state carries the SSH key. */
    private record Checkout(String user, Path directory) {

        Checkout withSharedState() throws IOException {
            Files.createSymbolicLink(
                    Files.createDirectories(directory.resolve(".skep")).resolve("state"),
                    Files.createDirectories(root.resolve("backend")));
            return this;
        }

        Skep skep() {
            return new Skep(directory)
                    .with("SKEP_ACTOR", user)
                    .with("SKEP_STATE_PASSPHRASE", "a passphrase of the team")
                    .with("DOCKER_CONFIG", root.toString());
        }

        String apply() throws InterruptedException {
            return skep().succeed("apply", "-auto-approve");
        }

        /** Edits the Compose file, and returns the commit of that. */
        String commit(String from, String to) throws IOException, InterruptedException {
            Path file = directory.resolve("compose.yaml");
            assertThat(Files.readString(file)).contains(from);
            Files.writeString(file, Files.readString(file).replace(from, to));
            return commit();
        }

        String commit() throws InterruptedException {
            Shell shell = new Shell(directory, Map.of("GIT_CONFIG_GLOBAL", "/dev/null"));
            shell.succeed(
                    "git add . && git -c user.name=%1$s -c user.email=%1$s@example.com commit -m Edit".formatted(user));
            return shell.succeed("git rev-parse HEAD").substring(0, 7);
        }
    }

    @BeforeAll
    static void releaseFirstVersion() throws IOException, InterruptedException {
        Example example = Example.fromText(SERVERS, LAB.topology(), root);
        ann = new Checkout("ann", example.directory()).withSharedState();
        ann.apply();
        startRegistry();

        Files.writeString(ann.directory().resolve("compose.yaml"), COMPOSE);
        Files.writeString(ann.directory().resolve(".gitignore"), ".skep/\n");
        example.append("stack \"shop\" { compose = \"compose.yaml\" }\n");
        new Shell(ann.directory(), Map.of()).succeed("git init --quiet");
        COMMITS.add(ann.commit());
        ann.apply();
        awaitReply("1");
        loadedSince = Instant.now();
    }

    @AfterAll
    static void removeHosts() throws InterruptedException {
        LAB.removeAll();
    }

    @Test
    @Order(1)
    void status_names_the_commit_of_each_of_five_releases() throws Exception {
        assertLive(ann, 1, "1");
        for (int release = 2; release <= 5; release++) {
            COMMITS.add(ann.commit("app:v" + (release - 1), "app:v" + release));
            ann.apply();
            assertLive(ann, release, Integer.toString(release));
        }
    }

    @Test
    @Order(2)
    void a_sixth_while_the_registry_is_down_leaves_every_task_alone() throws Exception {
        new Shell(root, Map.of()).succeed("git clone --quiet named second");
        bob = new Checkout("bob", root.resolve("second")).withSharedState();
        List<String> containers = containers();
        LAB.docker("kill", REGISTRY_CONTAINER);
        ann.commit("app:v5", "app:v6");

        Result apply = ann.skep().run("apply", "-auto-approve");

        assertThat(apply.exitCode()).as(apply.text()).isNotZero();
        assertThat(apply.text()).contains(IMAGE + ":v6");
        assertThat(containers()).as(apply.text()).isEqualTo(containers);
        assertLive(ann, 5, "5");
    }

    @Test
    @Order(3)
    void a_second_clone_goes_back_by_three_without_the_registry() throws Exception {
        assertThat(bob.skep().succeed("releases", "shop")).contains(COMMITS);

        bob.skep().succeed("rollback", "shop", "-to=2", "-auto-approve");

        assertLive(bob, 2, "2");
        assertLive(ann, 2, "2");
    }

    @Test
    @Order(4)
    void more_replicas_and_a_new_variable_reach_the_good_release() throws Exception {
        bob.commit("replicas: 2", "replicas: 3");
        bob.apply();

        assertThat(LAB.services("a")).containsEntry("shop_web", "3/3");
        assertLive(bob, 2, "2");

        bob.commit("GREETING: hello", "GREETING: hello, BANNER: -sorry");
        bob.apply();

        assertLive(bob, 2, "2-sorry");
    }

    @Test
    @Order(5)
    void the_fix_ends_the_hold_and_no_request_was_lost() throws Exception {
        LAB.docker("start", REGISTRY_CONTAINER);
        Await.that("the registry answers").untilAsserted(() -> on("a", "docker login " + IMAGE.replace("/app", "")));
        COMMITS.add(bob.commit("app:v5", "app:v7"));

        bob.apply();

        assertLive(bob, 6, "7-sorry");
        bob.skep().succeed("plan", "-detailed-exitcode");
        assertThat(replies("--since " + loadedSince))
                .hasSizeGreaterThan(100)
                .isSubsetOf("1", "2", "3", "4", "5", "2-sorry", "7-sorry");
    }

    /** Asserts that the status names only this release's commit, and that both services run the image of the reply. */
    private static void assertLive(Checkout checkout, int release, String reply) throws InterruptedException {
        List<String> others = new ArrayList<>(COMMITS);
        String commit = others.remove(release - 1);
        String status = checkout.skep().run("status").text();

        assertThat(status).contains(commit).doesNotContain(commit + "-dirty");
        assertThat(others).as(status).noneMatch(status::contains);
        assertThat(on(
                        "a",
                        "docker service ps --filter desired-state=running --format '{{.Image}}' shop_web shop_worker"))
                .containsOnly(IMAGE + ":v" + reply.charAt(0));
        awaitReply(reply);
    }

    /** Starts a registry with a login and the images v1 to v7, which no host has afterward. */
    private static void startRegistry() throws IOException, InterruptedException {
        new Shell(root, Map.of("CLONE", System.getProperty("skep.home")))
                .succeed("cp -R \"$CLONE\"/cli/system-tests/src/test/resources/compose-on-hosts/images .");
        PrivateRegistry registry = new PrivateRegistry(LAB, "10.213.147.5", root.resolve("images"));
        registry.start();
        for (String host : HOSTS) {
            on(host, registry.trustCommand());
        }
        on("a", registry.loginCommand());
        Files.write(root.resolve("config.json"), on("a", "cat /root/.docker/config.json"));
        on("a", """
                container=$(docker create %1$s:1)
                for release in 1 2 3 4 5 6 7; do
                    docker commit --change "ENV RELEASE=$release" "$container" "%1$s:v$release"
                    docker push "%1$s:v$release" && docker image rm "%1$s:v$release"
                done
                docker rm "$container"
                """.formatted(IMAGE));
    }

    private static List<String> containers() throws InterruptedException {
        List<String> containers = new ArrayList<>();
        for (String host : HOSTS) {
            containers.addAll(on(host, "docker ps --quiet"));
        }
        return containers;
    }

    private static void awaitReply(String reply) throws InterruptedException {
        Await.that("the client gets " + reply).until(() -> replies("--tail 1"), replies -> replies.contains(reply));
    }

    private static List<String> replies(String options) throws InterruptedException {
        return on("a", "docker service logs --raw " + options + " shop_client");
    }

    private static List<String> on(String host, String line) throws InterruptedException {
        return LAB.exec(host, "sh", "-ec", line);
    }
}
