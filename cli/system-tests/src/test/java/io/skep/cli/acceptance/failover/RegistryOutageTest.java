package io.skep.cli.acceptance.failover;

import static java.nio.charset.StandardCharsets.UTF_8;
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
import java.time.Duration;
import java.util.Base64;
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
 * Moves tasks while a registry refuses the swarm's credentials, or is down. The manager m has the classic image store,
 * and the worker w, which joins later, has the containerd store.
 */
@Tag("slow")
@Tag("failover")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RegistryOutageTest {
    private static final Lab LAB = new Lab("pulls");
    private static final String REGISTRY_CONTAINER = "pulls-registry";
    private static final List<String> HOSTS = List.of("m", "w");

    private static final String SERVERS = """
            skep { name = "pulls" }
            host "m" {
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
                subnet      = "10.213.141.0/24"
                address     = "10.213.141.11"
              }
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              driver "lab" {
                system       = "debian:trixie"
                engine_suite = "sid"
                with_engine  = true
                subnet       = "10.213.141.0/24"
                address      = "10.213.141.12"
              }
              engine {
                options = { features = { containerd-snapshotter = true } }
                prune {
                  unused_for = "1s"
                  schedule   = "0 0 29 2 *"
                }
              }
              # joins later
            }
            """;

    /** The image of cms has a VOLUME. Its mount marks that as scratch space, so that the task can move. */
    private static final String SERVICES = """
            service "cms" {
              image             = "10.213.141.5:5000/cms:1"
              keep_image        = false
              stop_grace_period = "1s"
              mount { target = "/uploads" }
            }
            service "agent" {
              image             = "10.213.141.5:5000/app:1"
              mode              = "global"
              stop_grace_period = "1s"
            }
            image "tool" { context = "./tool" }
            service "tool" {
              image      = image.tool.name
              replicas   = 0
              keep_image = true
            }
            """;

    @TempDir
    private static Path root;

    private static Example example;
    private static PrivateRegistry registry;
    private static Skep skep;

    @BeforeAll
    static void deployFromRegistry() throws IOException, InterruptedException {
        example = Example.fromText(SERVERS, LAB.topology(), root);
        skep = example.skep(Map.of("DOCKER_CONFIG", root.toString()));
        apply();

        shell().with("CLONE", System.getProperty("skep.home")).succeed("""
                cp -R "$CLONE"/cli/system-tests/src/test/resources/compose-on-hosts/images .
                mkdir pulls/tool
                printf 'FROM scratch\\nCOPY Dockerfile /\\n' > pulls/tool/Dockerfile
                """);
        registry = new PrivateRegistry(LAB, "10.213.141.5", root.resolve("images"));
        registry.start();
        for (String host : HOSTS) {
            on(host, registry.trustCommand());
        }
        logIn(PrivateRegistry.USER);
        example.append(SERVICES);
        apply();
    }

    @AfterAll
    static void removeHostsAndImages() throws InterruptedException {
        LAB.removeAll();
        for (String image : LAB.docker("image", "ls", "--quiet", "localhost:0/pulls/*")) {
            LAB.docker("image", "rm", "--force", image);
        }
    }

    @Test
    @Order(1)
    void a_new_node_gets_the_image_although_the_swarms_credentials_have_expired() throws Exception {
        List<String> tasks = on("m", "docker ps --quiet");
        renameRegistryUser("successor");
        logIn("successor");
        example.edit("keep_image        = false", "keep_image        = true");
        example.edit("# joins later", "swarm { role = \"worker\" }");

        apply();

        assertThat(has("w", imageOf("cms"))).isTrue();
        assertThat(on("w", "docker volume ls --quiet")).isEmpty();
        assertThat(on("m", "docker ps --quiet")).isEqualTo(tasks);
    }

    @Test
    @Order(2)
    void status_names_the_refusal_and_fresh_credentials_repair_the_service() throws Exception {
        List<String> tasks = on("m", "docker ps --quiet");
        LAB.awaitReplicas("m", "agent", "2/2");
        renameRegistryUser("heir");
        String image = imageOf("agent");
        // Swarm creates the next container at once, perhaps before the image is gone.
        String removeContainers = "docker ps --all --quiet --filter name=agent | xargs -r docker rm --force";
        on("w", removeContainers + " && docker image rm --force " + image + " && " + removeContainers);
        Await.that("w rejects the agent")
                .until(
                        () -> on("m", "docker service ps --filter node=w --format '{{.CurrentState}}' agent"),
                        states -> states.stream().limit(2).anyMatch(state -> state.startsWith("Rejected")));

        assertThat(unwrappedOutput("status"))
                .contains("w cannot pull the image: ", "docker login " + registry.name())
                .containsIgnoringCase("unauthorized");
        assertThat(unwrappedOutput("plan")).contains("this machine's credentials do not help");

        logIn("heir");
        assertThat(apply()).contains("Update service agent").doesNotContain(PrivateRegistry.PASSWORD);

        LAB.awaitReplicas("m", "agent", "2/2");
        assertThat(on("m", "docker ps --quiet")).isEqualTo(tasks);
        skep.succeed("plan", "-detailed-exitcode");
    }

    @Test
    @Order(3)
    void pruning_and_a_restart_of_the_engine_leave_the_images() throws Exception {
        on("w", "systemctl restart docker");
        Await.that("w runs the agent again").until(() -> on("w", "docker ps --quiet"), tasks -> !tasks.isEmpty());

        on("w", "sh /etc/skep/timers/prune now && sleep 2 && sh /etc/skep/timers/prune now");
        for (String host : HOSTS) {
            on(host, "docker image prune --all --force");
            assertThat(has(host, imageOf("cms"))).as("cms on " + host).isTrue();
            assertThat(has(host, imageOf("tool"))).as("tool on " + host).isTrue();
        }
        String keepers = "$(docker ps --all --quiet --filter name=skep-image-)";
        // Only the keeper of the built image is started, and that image has no `sleep`.
        assertThat(on("w", "docker inspect --format '{{.State.Status}}{{if .State.Error}}, failed{{end}}' " + keepers))
                .containsExactlyInAnyOrder("created", "created, failed");
    }

    @Test
    @Order(4)
    void a_release_keeps_the_new_image_and_the_one_before() throws Exception {
        String old = imageOf("cms");
        example.edit("cms:1", "cms:2");
        // The new task must start on w, so that only keep_image brings its image to m.
        example.edit("role = \"manager\"", "role = \"manager\"  availability = \"pause\"");

        apply();

        for (String host : HOSTS) {
            on(host, "docker image prune --all --force");
        }
        assertThat(has("w", old)).isTrue();
        assertThat(has("m", imageOf("cms"))).isTrue();
        assertThat(on("m", "docker ps --quiet --filter name=cms")).isEmpty();
        skep.succeed("plan", "-detailed-exitcode");
    }

    @Test
    @Order(5)
    void the_task_of_a_dead_node_starts_without_the_registry() throws Exception {
        example.edit("\"pause\"", "\"active\"");
        apply();

        LAB.docker("kill", REGISTRY_CONTAINER);
        LAB.docker("kill", "pulls-w");

        Await.that("m runs cms")
                .within(Duration.ofMinutes(5))
                .until(() -> on("m", "docker ps --quiet --filter name=cms"), tasks -> !tasks.isEmpty());
        assertThat(on("m", "docker exec $(docker ps --quiet --filter name=cms) env"))
                .contains("RELEASE=2");
    }

    @Test
    @Order(6)
    void the_previous_release_returns_without_the_registry() throws Exception {
        example.edit("cms:2", "cms:1");

        String output = skep.run("apply", "-auto-approve").text();

        assertThat(on("m", "docker exec $(docker ps --quiet --filter name=cms) env"))
                .as(output)
                .contains("RELEASE=1");
    }

    private static String apply() throws InterruptedException {
        return skep.succeed("apply", "-auto-approve");
    }

    private static String unwrappedOutput(String command) throws InterruptedException {
        return skep.run(command).text().replaceAll("\\s+", " ");
    }

    /** Makes every login expire. */
    private static void renameRegistryUser(String name) throws InterruptedException {
        shell().succeed("sed -i 's/^[^:]*:/" + name + ":/' images/registry/htpasswd");
        LAB.docker("cp", root.resolve("images/registry/htpasswd").toString(), REGISTRY_CONTAINER + ":/registry/");
    }

    /** Writes what {@code docker login} would. */
    private static void logIn(String user) throws IOException {
        String login = Base64.getEncoder().encodeToString((user + ":" + PrivateRegistry.PASSWORD).getBytes(UTF_8));
        Files.writeString(
                root.resolve("config.json"),
                "{\"auths\":{\"%s\":{\"auth\":\"%s\"}}}".formatted(registry.name(), login));
    }

    private static String imageOf(String service) throws InterruptedException {
        return on("m", "docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}' " + service)
                .getFirst();
    }

    private static boolean has(String host, String image) throws InterruptedException {
        return on(host, "if docker image inspect " + image + " >/dev/null 2>&1; then echo present; fi")
                .contains("present");
    }

    private static List<String> on(String host, String line) throws InterruptedException {
        return LAB.exec(host, "sh", "-c", line);
    }

    private static Shell shell() {
        return new Shell(root, Map.of());
    }
}
