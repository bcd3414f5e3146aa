package io.skep.cli.settings;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.apply.Pace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A directory with a topology, and skep in it. skep runs in this JVM, unless it is to be killed. */
final class Topology {

    record Result(int exitCode, String text) {

        String errors() {
            return text.lines()
                    .filter(line -> !line.contains("\"@level\":\"info\""))
                    .collect(joining("\n"));
        }

        /** Returns the addresses of the blocks whose failure says that the change was undone. */
        List<String> undone() {
            return text.lines()
                    .filter(line -> line.contains("\"apply_errored\"") && line.contains("was undone"))
                    .map(line -> JSON.readTree(line)
                            .requiredAt("/hook/resource/addr")
                            .asString())
                    .map(Topology::block)
                    .toList();
        }
    }

    /** What a plan shows for a block: the fields that change, or {@link Effects#WHOLE} if it is added or removed. */
    record Planned(String address, Set<String> fields) {}

    static final String PLAN = "next.plan";

    private static final JsonMapper JSON = JsonMapper.shared();

    /** The blocks by slot: as they are now, and as they were at the last apply that succeeded. */
    final SortedMap<String, Block> blocks = new TreeMap<>();

    final SortedMap<String, Block> applied = new TreeMap<>();

    /** The blocks of the last apply that succeeded, and of each that has started since. */
    final SortedMap<String, Set<Block>> tried = new TreeMap<>();

    private final Path directory;
    private final String host;

    Topology(Path directory, String host) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.host = host;
    }

    String name() {
        return directory.getFileName().toString();
    }

    /** Notes that an apply of the present blocks starts. */
    void trying() {
        blocks.forEach((slot, block) ->
                tried.computeIfAbsent(slot, _ -> new HashSet<>()).add(block));
    }

    void converged() {
        applied.clear();
        applied.putAll(blocks);
        tried.clear();
        trying();
    }

    /** Returns the slots in which a block has had the address: several, if it is being replaced. */
    List<String> slotsOf(String address) {
        return tried.entrySet().stream()
                .filter(slot -> slot.getValue().stream()
                        .anyMatch(block -> block.address().equals(address)))
                .map(Map.Entry::getKey)
                .toList();
    }

    Result run(String... args) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), toString());
        StringWriter text = new StringWriter();
        int exitCode = new CommandRunner(directory, Map.of("HOME", directory.toString()), Pace.real(), Components::real)
                .run(text, text, args);
        if (!args[0].equals("show")) {
            log("skep " + String.join(" ", args) + "\n" + text);
        }
        return new Result(exitCode, text.toString());
    }

    String succeed(String... args) throws IOException {
        Result result = run(args);
        assertThat(result.exitCode())
                .as("the exit code of skep %s, which printed:%n%s", String.join(" ", args), result.text())
                .isZero();
        return result.text();
    }

    List<Planned> savedPlan() throws IOException {
        List<Planned> planned = new ArrayList<>();
        for (JsonNode resource : JSON.readTree(succeed("show", "-json", PLAN)).path("resource_changes")) {
            JsonNode change = resource.path("change");
            String action = change.path("actions").path(0).asString();
            if (!action.equals("no-op")) {
                Set<String> fields = new HashSet<>(change.path("before").propertyNames());
                fields.addAll(change.path("after").propertyNames());
                fields.removeIf(field -> change.path("before")
                        .path(field)
                        .equals(change.path("after").path(field)));
                planned.add(new Planned(
                        block(resource.path("address").asString()),
                        action.equals("update") ? fields : Set.of(Effects.WHOLE)));
            }
        }
        return planned;
    }

    /** Applies the saved plan in a process, and kills that some time after it has started so many steps. */
    void applyAndKill(int steps, int milliseconds) throws IOException, InterruptedException {
        Path launcher = Path.of(System.getProperty("skep.installation"), "bin", "skep");
        Process process = new ProcessBuilder(launcher.toString(), "apply", "-json", PLAN)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = process.inputReader()) {
            Stream<String> starts = output.lines().filter(line -> line.contains("\"apply_start\""));
            log("killed after\n" + starts.limit(steps).collect(joining("\n")));
            Thread.sleep(milliseconds);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private void log(String text) throws IOException {
        Files.writeString(
                directory.resolve("skep.log"), text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static String block(String address) {
        return address.replaceFirst("\\[.*", "");
    }

    @Override
    public String toString() {
        return host + blocks.values().stream().map(block -> block + "\n").collect(joining());
    }
}
