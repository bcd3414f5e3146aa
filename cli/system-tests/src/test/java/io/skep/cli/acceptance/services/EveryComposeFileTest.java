package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.scenarios.stacks.ComposeKinds;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.apply.Pace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies each of the {@link ComposeKinds} to a real engine, replacing the previous one. Their images are unavailable
 * without a registry, so an override file scales every service to zero. Everything else is sent, validated by the swarm
 * and read back. {@link StackTest} covers stacks with running tasks.
 */
@Tag("slow")
@Tag("fields")
class EveryComposeFileTest {
    private static final Lab LAB = new Lab("every-compose");
    private static final Pattern SERVICE = Pattern.compile("(?m)^ *# service\\.[^_ ]+_(\\S+) will be created");

    /** A database that replaces that of the previous file looks like a renaming. */
    private static final String UNRELATED_STACKS = "-accept=volume-renamed";

    private static final String HOST = """
            skep { name = "every-compose" }
            host "m" {
              driver "lab" { system = "debian:trixie" }
              engine {}
              swarm { role = "manager" }
            }
            """;

    @TempDir
    private static Path directory;

    @BeforeAll
    static void createHostWithNewestEngineAvailable() throws IOException, InterruptedException {
        LAB.removeAll();
        Files.writeString(directory.resolve("main.hcl"), HOST);
        succeed("apply", "-auto-approve", "-target=host.m");
        LAB.offerNewerEngine("m");
    }

    @AfterAll
    static void removeHosts() throws InterruptedException {
        LAB.removeAll();
    }

    @ParameterizedTest
    @MethodSource("io.skep.cli.scenarios.stacks.ComposeKinds#kinds")
    void a_compose_file_is_applied_and_the_second_plan_is_empty(String kind) throws Exception {
        new LocalCommand(directory, "sh", "-c", "find . -mindepth 1 -maxdepth 1 ! -name .skep -exec rm -r {} +").run();
        Files.writeString(directory.resolve("main.hcl"), HOST);
        ComposeKinds.copyInto(kind, directory);
        List<String> services = SERVICE.matcher(succeed("plan", "-refresh=false", UNRELATED_STACKS))
                .results()
                .map(match -> match.group(1))
                .toList();
        scaleToZero(services);

        // The host lacks the directories that some files mount, which no task is going to need.
        succeed("apply", "-auto-approve", UNRELATED_STACKS, "-accept=bind-source-missing");

        assertThat(LAB.services("m")).isNotEmpty().hasSameSizeAs(services);
        succeed("plan", "-detailed-exitcode", "-concise");
    }

    private static void scaleToZero(List<String> services) throws IOException {
        Files.writeString(
                directory.resolve("idle.yaml"),
                services.stream()
                        .map(name -> "  \"" + name + "\": {deploy: {mode: replicated, replicas: 0}}\n")
                        .collect(Collectors.joining("", "services:\n", "")));
        Path block = directory.resolve("stack.hcl");
        Files.writeString(
                block,
                Files.readString(block)
                        .replaceFirst("compose += (\"[^\"]+\"|\\[.*])", "compose = flatten([$1, \"idle.yaml\"])"));
    }

    /**
     * Runs skep in this process and expects success. Starting three hundred JVMs would take longer than the engine's
     * own work.
     */
    private static String succeed(String... args) {
        RunResult result = new SimulatedSkep(directory, Pace.real()).run(args);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result.out();
    }
}
