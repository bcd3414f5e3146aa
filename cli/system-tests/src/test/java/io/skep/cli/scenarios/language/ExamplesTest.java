package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.plan.summary.PlanDetail;
import io.skep.cli.warning.WarningSelection;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.Planner;
import io.skep.plans.core.state.State;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.fake.FakePace;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Observations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that planning each example from an empty state produces its {@code expected.plan}, which is the full view. After an intended change,
 * run this test with {@code -Dskep.examples=write} and review the diff before you commit it.
 */
class ExamplesTest {
    private static final Path EXAMPLES =
            Path.of(System.getProperty("skep.home")).resolve("examples");

    /** Examples whose drivers depend on cloud SDKs, which only an installed skep has. */
    private static final Set<String> SDK_EXAMPLES = Set.of("aws", "google", "jclouds");

    /** Its plan depends on the providers' versions, so {@code ProviderExampleTest} runs it instead. */
    private static final String PROVIDER_EXAMPLE = "local-providers";

    /** Variables that the examples require the user to set. */
    private static final Map<String, String> ENVIRONMENT = Map.of("SKEP_VAR_ssh_from", "[\"198.51.100.7/32\"]");

    static List<Path> examples() throws IOException {
        return examples(false);
    }

    static List<Path> sdkExamples() throws IOException {
        return examples(true);
    }

    private static List<Path> examples(boolean needsSdk) throws IOException {
        try (Stream<Path> directories = Files.list(EXAMPLES)) {
            return directories
                    .filter(directory -> Files.exists(directory.resolve("main.hcl"))
                            || Files.exists(directory.resolve("topology.yaml")))
                    .filter(directory -> !directory.endsWith(PROVIDER_EXAMPLE))
                    .filter(directory ->
                            SDK_EXAMPLES.contains(directory.getFileName().toString()) == needsSdk)
                    .sorted()
                    .toList();
        }
    }

    @Test
    void finds_the_examples() throws IOException {
        assertThat(examples())
                .extracting(example -> example.getFileName().toString())
                .contains("docker-full-stack", "quickstart", "shop", "simulated");
    }

    @ParameterizedTest
    @MethodSource("examples")
    void an_example_produces_its_expected_plan(Path example) throws IOException {
        Plan plan = planFromEmptyState(example);
        String text = PlanView.render(
                plan, Components.real().types(), new TreeMap<>(), AnsiStyle.PLAIN, PlanDetail.FULL, TextWidth.PIPE);
        Path expected = example.resolve("expected.plan");
        if (System.getProperty("skep.examples", "").equals("write")) {
            Files.writeString(expected, text);
        }

        assertThat(text).isEqualTo(Files.readString(expected));
        assertThat(example.resolve("README.md")).exists();
        assertThat(plan.warnings())
                .as("An example accepts its warnings, with a reason.")
                .isEmpty();
    }

    @Tag("lab")
    @ParameterizedTest
    @MethodSource("sdkExamples")
    void a_cloud_example_produces_its_expected_plan_without_credentials(Path example) throws IOException {
        an_example_produces_its_expected_plan(example);
    }

    static List<Path> testedExamples() throws IOException {
        return examples().stream()
                .filter(directory -> Files.isDirectory(directory.resolve("tests")))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("testedExamples")
    void the_tests_of_an_example_pass(Path example) {
        SimulatedSkep.RunResult result = new SimulatedSkep(example, new FakePace()).run("test");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("Success!");
        assertThat(result.exit()).isZero();
    }

    private static Plan planFromEmptyState(Path example) {
        Components components = Components.real();
        Diagnostics diagnostics = new Diagnostics();
        TopologyReader reader = new TopologyReader(components.blocks(), ENVIRONMENT, diagnostics);
        Optional<Topology> topology = reader.read(example, List.of())
                .map(declared -> components.withDerivedConfiguration(declared, diagnostics));
        assertThat(diagnostics.list()).noneMatch(Diagnostic::isError);
        State emptyState = new State("lineage", 0, "", new TreeMap<>(), new TreeMap<>());
        Topology completed = topology.orElseThrow();
        for (PlannedImplication implication : components.rules().implications()) {
            completed = implication.assume(completed, emptyState.resources());
        }
        Plan plan = new Planner(
                        components.types(), components.rules(), (_, _) -> Optional.empty(), new SecretDigest("lineage"))
                .plan(completed, emptyState, Observations.NONE, PlanOptions.DEFAULT)
                .plan()
                .orElseThrow();
        return new WarningSelection(reader.acceptances())
                .addTo(plan, PlanOptions.DEFAULT, diagnostics.list(), List.of());
    }
}
