package io.skep.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the most common commands in one JVM. The build starts this class while it creates an ahead-of-time cache, so
 * that the cache contains the classes of those commands.
 *
 * <p>The JVM loads every class in a cache at startup, needed or not. Each command that must respond immediately
 * therefore has its own cache, and all other commands share one. No real host is contacted.
 */
final class AotTrainingRun {
    private static final String SIMULATED_TOPOLOGY = """
            host "manager" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }

            host "worker" {
              count = 1
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
              depends_on = [host.manager]
            }

            host "bare" {
              for_each = toset([for number in range(1) : "n${number}"])
              driver "simulated" {}
            }

            swarm {}
            """;

    private static final PrintWriter NULL_WRITER =
            new PrintWriter(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);

    private AotTrainingRun() {}

    /**
     * Runs the commands for one cache.
     *
     * @param arguments the cache name ({@code version}, {@code validate} or {@code skep}), skep's home directory, which
     *     contains the examples, and an empty working directory
     */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[1]);
        Path workDirectory = Path.of(arguments[2]);
        List<List<String>> commands = switch (arguments[0]) {
            case "version" -> List.of(List.of("version"));
            case "validate" -> validateCommands(home);
            default -> allCommands(home, workDirectory);
        };
        commands.forEach(command -> Main.run(command, NULL_WRITER, NULL_WRITER));
        System.exit(0); // Exit explicitly, as Main does.
    }

    private static List<List<String>> validateCommands(Path home) {
        Path example = home.resolve("examples/docker-full-stack");
        return List.of(
                List.of("-chdir=" + home.resolve("bin/warm-up"), "validate"),
                List.of("-chdir=" + example, "validate"),
                List.of("-chdir=" + example, "validate", "-json"));
    }

    private static List<List<String>> allCommands(Path home, Path workDirectory) throws IOException {
        Files.writeString(workDirectory.resolve("topology.hcl"), SIMULATED_TOPOLOGY);
        List<List<String>> commands = new ArrayList<>(validateCommands(home));
        commands.addAll(List.of(
                List.of("version"),
                List.of("--help"),
                List.of("plan", "--help"),
                List.of("-chdir=" + workDirectory, "validate", "-no-color"),
                List.of("-chdir=" + home.resolve("examples/stack"), "validate", "-no-color"),
                List.of("-chdir=" + workDirectory, "plan"),
                List.of("-chdir=" + workDirectory, "apply", "-auto-approve"),
                List.of("-chdir=" + workDirectory, "plan", "-json"),
                List.of("-chdir=" + workDirectory, "show"),
                List.of("-chdir=" + workDirectory, "destroy", "-auto-approve"),
                List.of("no-such-command")));
        return commands;
    }
}
