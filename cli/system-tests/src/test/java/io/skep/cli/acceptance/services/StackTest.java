package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a Compose file on a real engine. The Docker CLI sees an ordinary stack, and whatever is removed from the file
 * is destroyed.
 */
@Tag("slow")
@Tag("services")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StackTest {

    private static final String TOPOLOGY = """
            skep {
              name = "stacked"
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            # Stands in for every image of the files of many kinds.
            archive "any" {
              file  = "images/any.tar"
              build = ["sh", "../images/make-image.sh", "images/any.tar", "alpine:latest,nginx:latest,nginx:1.27,postgres:17,example/app:latest,example/agent:1", "busybox-static", "sh", "-c", "trap 'exit 0' TERM; while true; do sleep 1; done"]
            }

            host "one" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file, archive.any.file] }
              swarm { role = "manager" }
            }

            swarm {}

            stack "shop" { compose = "compose.yaml" }
            """;

    private static final String COMPOSE = """
            services:
              web:
                image: web:1
                command: sleep 100000
                stop_grace_period: 1s
                labels: { tier: front }
                environment: { RELEASE: "${RELEASE:-1}" }
                secrets: [{ source: db, mode: 0400 }]
                configs: [{ source: page, target: /www/index.html }]
                volumes: ["data:/data", { type: tmpfs, target: /cache, tmpfs: { size: 1m } }]
                networks: { front: { aliases: [www] } }
                healthcheck: { test: "true", interval: 2s }
                ulimits: { nofile: 1024 }
                logging: { driver: json-file, options: { max-size: 1m } }
                deploy:
                  replicas: 2
                  endpoint_mode: dnsrr
                  labels: { of: shop }
                  placement: { constraints: [node.role == manager] }
                  resources: { limits: { memory: 64M, pids: 50 } }
                  restart_policy: { condition: any, delay: 1s }
              worker:
                image: web:1
                command: ["sleep", "100000"]
                stop_grace_period: 1s
                deploy: { endpoint_mode: dnsrr }
            networks: { front: }
            volumes: { data: { labels: { keep: daily } } }
            secrets: { db: { file: db.txt } }
            configs: { page: { content: hello } }
            """;

    private static final Path COMPOSE_FILES =
            Path.of(System.getProperty("skep.home"), "cli/system-tests/src/test/resources/compose");

    /** The Compose samples of the simulated tests that need nothing but an image. */
    private static final List<String> SAMPLES = List.of(
            "bind-long",
            "default-network",
            "dependency-map",
            "dictionary-and-list",
            "each",
            "merged-volumes",
            "templates");

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void writeTopologyAndComposeFile() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "stacked", root);
        Files.writeString(example.directory().resolve("compose.yaml"), COMPOSE);
        Files.writeString(example.directory().resolve("db.txt"), "canary-file");
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void the_docker_client_sees_a_stack_and_the_second_plan_is_empty() throws Exception {
        example.skep().succeed("apply", "-auto-approve");

        assertThat(execOnManager("docker", "stack", "ls", "--format", "{{.Name}} {{.Services}}"))
                .containsExactly("shop 2");
        assertThat(execOnManager("docker", "stack", "services", "shop", "--format", "{{.Name}} {{.Replicas}}"))
                .containsExactlyInAnyOrder("shop_web 2/2", "shop_worker 1/1");
        assertThat(execOnManager("docker", "stack", "ps", "shop", "--filter", "desired-state=running", "-q"))
                .hasSize(3);
        assertThat(execInWebTask("cat /run/secrets/db /www/index.html; stat -c %a /run/secrets/db"))
                .contains("canary-filehello400");
        assertThat(execOnManager(
                        "docker",
                        "service",
                        "inspect",
                        "shop_web",
                        "--format",
                        "{{range .Spec.TaskTemplate.Networks}}{{.Aliases}}{{end}}"))
                .containsExactly("[web www]");
        assertThat(execOnManager("docker", "volume", "ls", "-q", "--filter", "label=com.docker.stack.namespace=shop"))
                .containsExactly("shop_data");
        assertThat(example.skep().run("plan", "-detailed-exitcode").exitCode()).isZero();
    }

    @Test
    @Order(2)
    void removes_a_service_deleted_from_the_file_along_with_its_network() throws Exception {
        String compose = Files.readString(example.directory().resolve("compose.yaml"));
        int worker = compose.indexOf("  worker:");
        Files.writeString(
                example.directory().resolve("compose.yaml"),
                compose.substring(0, worker) + compose.substring(compose.indexOf("networks: { front: }")));

        example.skep().succeed("apply", "-auto-approve");

        assertThat(execOnManager("docker", "stack", "services", "shop", "--format", "{{.Name}}"))
                .containsExactly("shop_web");
        assertThat(execOnManager(
                        "docker",
                        "network",
                        "ls",
                        "--filter",
                        "label=com.docker.stack.namespace=shop",
                        "--format",
                        "{{.Name}}"))
                .containsExactly("shop_front");
        assertThat(example.skep().run("plan", "-detailed-exitcode").exitCode()).isZero();
    }

    @Test
    @Order(3)
    void applies_several_compose_samples_together_and_the_second_plan_is_empty() throws Exception {
        for (String sample : SAMPLES) {
            Path directory = Files.createDirectories(example.directory().resolve(sample));
            String block = "stack \"" + sample + "\" { compose = \"compose.yaml\" }";
            try (Stream<Path> files = Files.list(COMPOSE_FILES.resolve(sample))) {
                for (Path file : files.toList()) {
                    Files.copy(file, directory.resolve(file.getFileName()));
                }
            }
            if (Files.exists(directory.resolve("stack.hcl"))) {
                block = Files.readString(directory.resolve("stack.hcl"));
            }
            example.append(block.replaceAll("\"([a-z]+[.]yaml)\"", "\"" + sample + "/$1\""));
        }

        example.skep().succeed("apply", "-auto-approve");

        assertThat(execOnManager("docker", "stack", "ls", "--format", "{{.Name}}"))
                .hasSize(SAMPLES.size() + 1)
                .allMatch(name -> name.equals("shop") || SAMPLES.stream().anyMatch(name::startsWith));
        assertThat(execOnManager("docker", "service", "ls", "--format", "{{.Name}} {{.Replicas}}"))
                .hasSizeGreaterThan(SAMPLES.size())
                .allMatch(service -> service.matches("\\S+ (\\d+)/\\1"));
        assertThat(execOnManager("docker", "volume", "ls", "-q"))
                .contains("data-1", "merged-volumes_two", "merged-volumes_three");
        assertThat(example.skep().run("plan", "-detailed-exitcode").exitCode()).isZero();
    }

    @Test
    @Order(4)
    void destroy_leaves_nothing() throws Exception {
        example.skep().succeed("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.lab().networks()).isEmpty();
    }

    private List<String> execOnManager(String... args) throws InterruptedException {
        return example.lab().exec("one", args);
    }

    /** Runs a shell command line in one running task of the web service, and returns its output as one line. */
    private String execInWebTask(String line) throws InterruptedException {
        return String.join(
                "",
                execOnManager(
                        "sh",
                        "-c",
                        "docker exec $(docker ps -q --filter label=com.docker.swarm.service.name=shop_web | head -1) sh -c '"
                                + line + "'"));
    }
}
