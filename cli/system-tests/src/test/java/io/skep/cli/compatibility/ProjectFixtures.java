package io.skep.cli.compatibility;

import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes the fixtures {@code json}, {@code locked} and {@code http} for {@link RecordRelease}. */
final class ProjectFixtures {
    private static final String TOPOLOGY = """
            variable "replicas" {
              type    = number
              default = 2
            }

            variable "tag" { default = "1.27" }

            host "manager" {
              driver "simulated" {}
              engine { version = "28.5" }
              swarm { role = "manager" }
            }

            service "web" {
              image    = "nginx:${var.tag}"
              replicas = var.replicas
            }

            output "replicas" { value = var.replicas }
            """;

    /** What the reports of the project {@code json} need to fill their lists. */
    private static final String REPORTED = """
            host "worker" {
              driver "simulated" {}
              engine { version = "28.5" }
              swarm { role = "worker" }
            }

            volume "db" {
              host = host.manager
              backup {
                repository = "s3:https://s3.example.org/backups/shop"
                password   = sensitive(file("token.txt"))
                schedule   = "0 3 * * *"
                drill { command = ["test", "-e", "/data"] }
              }
            }

            service "db" {
              image = "postgres:17"
              mount {
                source = volume.db.name
                target = "/data"
              }
            }

            service "report" {
              image    = "busybox:1.37"
              mode     = "replicated-job"
              schedule = "0 4 * * *"
            }
            """;

    private static final String TEST = """
            run "deploy" {
              assert {
                condition     = output.replicas == 2
                error_message = "The default is two replicas."
              }
            }
            """;

    private static final String HTTP_BACKEND = """
            variable "address" { type = string }

            skep {
              state {
                http { address = var.address }
              }
            }
            """;

    private ProjectFixtures() {}

    static void write(Path fixtures) throws IOException, InterruptedException {
        Project json = project(fixtures.resolve("json"));
        json.write("more.hcl", REPORTED);
        json.write("token.txt", "fixture-token");
        json.write("tests/deploy.skeptest.hcl", TEST);
        writeLocked(project(fixtures.resolve("locked")));
        writeHttp(project(fixtures.resolve("http")));
    }

    private static Project project(Path directory) throws IOException {
        Project project = new Project(directory);
        project.write("main.hcl", TOPOLOGY);
        return project;
    }

    /** Leaves the state locked, as if an apply were still running on another machine. */
    private static void writeLocked(Project project) throws IOException, InterruptedException {
        project.run("apply", "-auto-approve");
        CommandContext context =
                new CommandRunner(project.directory(), Map.of(), new FakePace(), Components::real).silentContext();
        Path state = project.file(".skep/state");
        List<Path> filesWhileLocked;
        try (StateLock _ =
                SkepCommand.inDirectory(project.directory(), context).store().lock("apply", Duration.ZERO)) {
            filesWhileLocked = files(state);
        }
        // Releasing the lock only adds a marker file.
        for (Path file : files(state)) {
            if (!filesWhileLocked.contains(file)) {
                Files.delete(file);
            }
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.toList();
        }
    }

    /**
     * Replaces the holder in every lock file. With the real machine ID, skep would detect on the recording machine that
     * the holder has exited.
     */
    static void anonymizeLocks(Path fixtures) throws IOException {
        files(fixtures).stream()
                .filter(file -> String.valueOf(file.getFileName()).matches("lock-\\d+\\.json"))
                .forEach(ProjectFixtures::anonymize);
    }

    private static void anonymize(Path lock) {
        ObjectNode record = (ObjectNode) JsonMapper.shared().readTree(lock);
        record.put("user", "ann").put("machineName", "laptop").put("machine", "0");
        record.put("boot", "0").put("pid", 4711);
        JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValue(lock, record);
    }

    private static void writeHttp(Project project) throws IOException {
        project.write("backend.hcl", HTTP_BACKEND);
        try (HttpStateServer server = new HttpStateServer(new byte[0])) {
            project.setEnv("SKEP_VAR_address", server.address());
            project.run("apply", "-auto-approve");
            Files.write(project.file("state.document"), server.document());
        }
    }
}
