package io.skep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code skep init -example}. */
class InitExampleTest {

    private static final Path EXAMPLES = Path.of(System.getProperty("skep.home"), "examples");
    private static final Set<String> BUNDLED_DRIVERS = Set.of("aws", "google", "jclouds");

    @TempDir
    private Path directory;

    static List<String> names() {
        return Example.all().stream().map(Example::name).toList();
    }

    /** {@code ProviderExampleTest} validates the example that needs providers. */
    static List<String> namesWithBuiltInDrivers() {
        return names().stream()
                .filter(name -> !BUNDLED_DRIVERS.contains(name) && !name.equals("local-providers"))
                .toList();
    }

    @Test
    void every_example_of_the_repository_is_offered() throws IOException {
        try (Stream<Path> examples = Files.list(EXAMPLES)) {
            assertThat(examples.filter(example -> Files.exists(example.resolve("main.hcl"))
                                    || Files.exists(example.resolve("topology.yaml")))
                            .map(example -> example.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(names());
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void an_example_is_complete_and_refers_to_nothing_outside_its_directory(String name) throws IOException {
        runSuccessfully("init", "-example", name);

        assertThat(files(directory))
                .containsAll(files(EXAMPLES.resolve(name)).stream()
                        .filter(file -> !file.matches("expected\\.plan|\\.skep/.*|images/.*|\\.terraform.*|web\\.crt"))
                        .toList());
        for (String file : files(directory)) {
            if (!file.equals("make-image.sh")) {
                assertThat(Files.readString(directory.resolve(file)))
                        .as(file)
                        .doesNotContain("./skep", "examples/", "../");
            }
        }
        assertThat(Files.readAllLines(directory.resolve(".gitignore"))).contains(".skep/", "*.plan");
    }

    @ParameterizedTest
    @MethodSource("namesWithBuiltInDrivers")
    void an_example_is_valid(String name) {
        runSuccessfully("init", "-example", name);

        assertThat(runSuccessfully("validate")).contains("valid");
    }

    @Tag("lab")
    @ParameterizedTest
    @ValueSource(strings = {"aws", "google", "jclouds"})
    void an_example_with_a_bundled_driver_is_valid(String name) {
        an_example_is_valid(name);
    }

    @Test
    void the_image_script_is_copied_beside_a_topology_that_runs_it() throws IOException {
        runSuccessfully("init", "-example", "quickstart");

        assertThat(directory.resolve("main.hcl")).content().contains("[\"sh\", \"make-image.sh\",");
        assertThat(directory.resolve("make-image.sh"))
                .hasSameTextualContentAs(EXAMPLES.resolve("images/make-image.sh"));
    }

    @Test
    void a_missing_directory_is_created_and_the_next_command_is_quoted() {
        directory = directory.resolve("new").resolve("my lab");

        assertThat(runSuccessfully("init", "-example=stack"))
                .contains("Next, run: skep -chdir='" + directory + "' apply");
        assertThat(runSuccessfully("apply", "-auto-approve")).contains("Apply complete");
    }

    @Test
    void an_unknown_name_lists_the_examples() {
        RunResult unknown = run("init", "-example", "quikstart");

        assertThat(unknown.exit()).isEqualTo(1);
        assertThat(unknown.err()).contains("Did you mean \"quickstart\"?").contains(names());
        assertThat(runSuccessfully("init", "-example")).contains(names());
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"main.hcl", "other.hcl", "topology.yaml", "variables.hcl", "production.skepvars", "modules"})
    void nothing_is_written_when_a_conflicting_file_exists(String file) throws IOException {
        Files.writeString(directory.resolve(file), "mine");

        RunResult refused = run("init", "-example", "shop");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("already contains " + file, "-chdir=DIR init -example shop");
        assertThat(files(directory)).containsExactly(file);
        assertThat(directory.resolve(file)).hasContent("mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh://ann@192.0.2.1", "-driver=simulated -compose=compose.yaml"})
    void a_topology_that_is_no_example_keeps_variables_out_of_git_too(String arguments) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), "services: { web: { image: 'web:1' } }");

        runSuccessfully(("init " + arguments).split(" "));

        assertThat(Files.readAllLines(directory.resolve(".gitignore"))).contains("*.skepvars", ".env", ".env.*");
    }

    @Test
    void the_readme_and_gitignore_of_an_existing_repository_keep_their_content() throws IOException {
        Files.writeString(directory.resolve("README.md"), "mine");
        Files.writeString(directory.resolve(".gitignore"), ".skep/\r\nbuild");

        assertThat(runSuccessfully("init", "-example", "simulated"))
                .contains("kept     README.md", "extended .gitignore");

        assertThat(directory.resolve("README.md")).hasContent("mine");
        assertThat(Files.readAllLines(directory.resolve(".gitignore")))
                .startsWith(".skep/", "build")
                .containsOnlyOnce(".skep/", "*.plan", "*.skepvars", ".env", ".env.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh://ann@192.0.2.1", "-out=other.hcl", "-managers=3"})
    void arguments_that_an_example_would_ignore_are_refused(String argument) {
        RunResult refused = run("init", "-example", "simulated", argument);

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("-example cannot be combined");
        assertThat(directory).isEmptyDirectory();
    }

    private RunResult run(String... arguments) {
        return new SimulatedSkep(directory, new FakePace()).run(arguments);
    }

    private String runSuccessfully(String... arguments) {
        RunResult result = run(arguments);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    private static List<String> files(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .toList();
        }
    }
}
