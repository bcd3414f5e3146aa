package io.skep.swarm.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import io.skep.swarm.stack.propose.AdaptedStack;
import io.skep.swarm.stack.propose.StackAdapter;
import io.skep.swarm.stack.propose.StackRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The stack that {@code init} proposes for a generated project has the name, services, volumes and variables that {@code
 * docker compose config} prints. {@code -Dskep.projects=N} runs more seeds.
 */
@Tag("lab")
class ComposeDifferentialTest {
    private static final Path COMPOSE = Path.of(System.getProperty("skep.home"), "target/compose/bin/docker-compose");

    @TempDir
    private Path home;

    static IntStream seeds() {
        // In seed 511, an env file uses a password that only a later one sets.
        IntStream first = IntStream.range(0, Integer.getInteger("skep.projects", 50));
        return IntStream.concat(first, IntStream.of(511)).distinct();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void skep_reads_a_project_as_compose_does(int seed) throws Exception {
        GeneratedProject project = new GeneratedProject(seed);
        Path directory = home.toRealPath().resolve(project.directory);
        for (Map.Entry<String, String> file : project.files.entrySet()) {
            Files.createDirectories(directory.resolve(file.getKey()).getParent());
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }

        List<String> expected = factsOf(composeConfig(project, directory));
        // Every other topology is one directory above its project.
        List<String> actual = seed % 2 == 0
                ? factsOfStack(project, directory, project.mainFile)
                : factsOfStack(project, home.toRealPath(), project.directory);

        List<String> differences = new ArrayList<>();
        expected.stream().filter(fact -> !actual.remove(fact)).forEach(fact -> differences.add("Compose: " + fact));
        actual.forEach(fact -> differences.add("skep: " + fact));
        assertThat(differences)
                .withFailMessage("seed %d: %s%n%s%n%s", seed, differences, project.environment, project.files)
                .isEmpty();
    }

    private JsonNode composeConfig(GeneratedProject project, Path directory) throws IOException, InterruptedException {
        assertThat(COMPOSE).as("./dev full installs Docker Compose").isExecutable();
        Path errors = home.resolve("errors");
        ProcessBuilder command = new ProcessBuilder(COMPOSE.toString(), "config", "--format", "json")
                .directory(directory.toFile())
                .redirectError(errors.toFile());
        command.environment().clear();
        command.environment().put("HOME", home.toString());
        command.environment().putAll(project.environment);
        Process process = command.start();
        byte[] output = process.getInputStream().readAllBytes();
        assertThat(process.waitFor()).as(Files.readString(errors)).isZero();
        return JsonMapper.shared().readTree(output);
    }

    private static List<String> factsOf(JsonNode config) {
        List<String> facts = new ArrayList<>();
        config.path("services").forEachEntry((key, service) -> {
            String name = config.path("name").asString() + "_" + key;
            facts.add(name + " runs " + service.path("image").asString());
            service.path("environment").forEachEntry((variable, value) -> {
                if (!value.isNull()) {
                    // The output is a Compose file again, so its dollar signs are doubled.
                    facts.add(name + " has " + variable + "=" + value.asString().replace("$$", "$"));
                }
            });
            for (JsonNode mount : service.path("volumes")) {
                JsonNode volume =
                        config.path("volumes").path(mount.path("source").asString());
                facts.add(mountFact(
                        name,
                        volume.path("name").asString(),
                        mount.path("target").asString()));
            }
        });
        return facts;
    }

    private static List<String> factsOfStack(GeneratedProject project, Path topology, String flag) {
        AdaptedStack proposed = StackAdapter.adapt(
                files(topology, project.environment), new StackRequest(List.of(flag), List.of(), List.of()), true);
        StackFixture stack =
                new StackFixture().put("adapt", proposed.adaptation().toEntries());
        proposed.attributes().forEach(stack::put);
        // What init wrote must hold in a shell without Compose's own variables.
        Map<String, String> laterShell = new TreeMap<>(project.environment);
        laterShell.keySet().removeIf(name -> name.startsWith("COMPOSE_"));
        List<String> facts = new ArrayList<>();
        stack.resources(files(topology, laterShell)).stream()
                .filter(resource -> resource.address().is(Kinds.SERVICE))
                .forEach(service -> facts.addAll(factsOf(service)));
        assertThat(stack.diagnostics().hasErrors()).as("%s", stack.messages()).isFalse();
        return facts;
    }

    private static List<String> factsOf(Resource service) {
        String name = service.address().name();
        List<String> facts =
                new ArrayList<>(List.of(name + " runs " + text(service.spec().get("image"))));
        if (service.spec().get("env") instanceof Entries variables) {
            variables.entries().forEach((variable, value) -> facts.add(name + " has " + variable + "=" + text(value)));
        }
        if (service.spec().get("mount") instanceof Items(var mounts)) {
            mounts.stream()
                    .map(Entries.class::cast)
                    .forEach(mount -> facts.add(mountFact(name, text(mount.get("source")), text(mount.get("target")))));
        }
        return facts;
    }

    private static String mountFact(String service, String volume, String target) {
        return service + " mounts " + volume + " at " + Path.of(target);
    }

    private static String text(Value value) {
        return Values.revealed(value) instanceof Value.Text(String text) ? text : value.toString();
    }

    private static Beside files(Path directory, Map<String, String> environment) {
        return new ReferencedFiles(directory, environment, new ArrayList<>());
    }
}
