package io.skep.cli.differential;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Gives generated configurations and edits to skep and to OpenTofu, which must agree on every action, known value, output and
 * refusal. {@code -Dskep.seed} is the first seed, or several with commas, and {@code -Dskep.runs} the number of seeds from each.
 */
@Tag("slow")
@Tag("providers")
class GeneratedDifferentialTest {
    private static final Path DIRECTORY =
            Path.of(System.getProperty("skep.home"), "cli/system-tests/target/differential");
    private static final Map<String, Integer> TALLY = new TreeMap<>();

    @TestFactory
    Stream<DynamicTest> skep_agrees_with_opentofu() throws IOException {
        Grammar grammar = new Grammar();
        return Stream.of(System.getProperty("skep.seed", "1").split(","))
                .mapToLong(Long::parseLong)
                .flatMap(first -> LongStream.range(first, first + Integer.getInteger("skep.runs", 200)))
                .mapToObj(seed -> dynamicTest("seed " + seed, () -> {
                    Path directory = DIRECTORY.resolve(Long.toString(seed));
                    if (Files.exists(directory)) {
                        LocalDirectory.deleteRecursively(directory);
                    }
                    new GeneratedRun(grammar, seed, directory, event -> TALLY.merge(event, 1, Integer::sum)).run();
                    LocalDirectory.deleteRecursively(directory);
                }));
    }

    /** Shows what the seeds covered, so that a change to the generator that makes most plans invalid does not go unnoticed. */
    @AfterAll
    static void writeTally() throws IOException {
        Files.writeString(Files.createDirectories(DIRECTORY).resolve("tally.txt"), TALLY + "\n");
    }
}
