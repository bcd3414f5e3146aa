package io.skep.cli.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.skep.cli.differential.LifeCycle.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Creates, updates, replaces, alters, erases, imports and destroys the same configurations with skep and with OpenTofu. Each tool
 * has servers of its own, and takes all configurations in one root module.
 */
@Tag("slow")
@Tag("providers")
class OpenTofuDifferentialTest {
    @FunctionalInterface
    private interface ToolFactory {
        Tool create(Path directory, Map<String, String> variables) throws IOException;
    }

    @TestFactory
    Stream<DynamicTest> skep_plans_and_applies_what_opentofu_does(@TempDir Path directory) throws Exception {
        List<Configuration> configurations = Configuration.all();
        List<Fact> expected;
        List<Fact> actual;
        try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
            Future<List<Fact>> reference =
                    threads.submit(() -> run(configurations, directory.resolve("opentofu"), OpenTofu::new));
            actual = run(configurations, directory.resolve("skep"), InProcessSkep::new);
            expected = reference.get();
        }
        List<String> blocks =
                configurations.stream().flatMap(each -> each.blocks().stream()).toList();
        return Stream.concat(
                configurations.stream()
                        .map(each -> dynamicTest(each.name(), () -> {
                            List<Fact> reference = select(expected, about(each.blocks()));
                            assertThat(values(reference, "action"))
                                    .contains("create", "delete")
                                    .containsAnyOf("delete, create", "create, delete");
                            compare(reference, select(actual, about(each.blocks())));
                        })),
                Stream.of(
                        dynamicTest(
                                "files and servers",
                                () -> compare(
                                        select(expected, about(blocks).negate()),
                                        select(actual, about(blocks).negate()))),
                        dynamicTest("the configurations cover every action", () -> {
                            assertThat(configurations).hasSizeGreaterThanOrEqualTo(30);
                            assertThat(values(expected, "action"))
                                    .contains("update", "read", "forget", "create, delete");
                            assertThat(values(expected, "drift")).contains("deleted", "addresses", "connection_limit");
                            assertThat(values(expected, "accepts"))
                                    .containsOnly("first write-only", "third write-only");
                            assertThat(expected)
                                    .extracting(Fact::aspect)
                                    .contains("moved", "imported", "hidden", "forces replacement", "exists");
                        })));
    }

    private static List<Fact> run(List<Configuration> configurations, Path directory, ToolFactory factory)
            throws IOException, InterruptedException {
        Path root = Files.createDirectories(directory.resolve("root"));
        try (Stream<Path> files = Files.walk(Configuration.RESOURCES.resolve("modules"))) {
            for (Path file : files.toList()) {
                Files.copy(file, root.resolve(Configuration.RESOURCES.relativize(file)));
            }
        }
        Servers servers = new Servers(directory.resolve("servers"), root.resolve("files"));
        try {
            return new LifeCycle(configurations, factory.create(root, servers.variables()), servers).run();
        } finally {
            servers.stop();
        }
    }

    /** skep may hide more than OpenTofu, because it also hides what a provider computes from a secret. */
    private static void compare(List<Fact> expected, List<Fact> actual) {
        List<String> differences = new ArrayList<>();
        expected.stream()
                .filter(fact -> !actual.contains(fact))
                .forEach(fact -> differences.add(fact + " only in OpenTofu"));
        actual.stream()
                .filter(fact -> !expected.contains(fact) && !fact.aspect().equals("hidden"))
                .forEach(fact -> differences.add(fact + " only in skep"));
        assertThat(differences.stream().sorted().collect(Collectors.joining("\n")))
                .isEmpty();
    }

    private static Predicate<Fact> about(List<String> blocks) {
        return fact -> blocks.stream().anyMatch(block -> Configuration.isIn(block, fact.address()));
    }

    private static List<Fact> select(List<Fact> facts, Predicate<Fact> filter) {
        return facts.stream().filter(filter).toList();
    }

    private static List<String> values(List<Fact> facts, String aspect) {
        return facts.stream()
                .filter(fact -> fact.aspect().equals(aspect))
                .map(Fact::value)
                .toList();
    }
}
