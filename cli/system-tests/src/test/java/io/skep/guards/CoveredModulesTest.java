package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code ./dev test MODULE} picks scenarios from a table, so a package that is missing there would never be picked. */
class CoveredModulesTest {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Path TABLE = HOME.resolve("cli/system-tests/covered-modules.txt");
    private static final Path TESTS = HOME.resolve("cli/system-tests/src/test/java/io/skep");

    private record Row(String testPackage, List<String> modules) {
        static Row parse(String line) {
            List<String> words = List.of(line.split(" +"));
            return new Row(words.getFirst(), words.subList(1, words.size()));
        }
    }

    @Test
    void the_table_has_a_row_for_each_package_with_tests() throws IOException {
        List<String> packages = JavaSources.all().stream()
                .filter(file -> file.startsWith(TESTS) && file.toString().endsWith("Test.java"))
                .map(file -> TESTS.relativize(file.getParent()).toString())
                .filter(name -> !name.startsWith("cli/acceptance/"))
                .distinct()
                .toList();

        assertThat(rows())
                .map(Row::testPackage)
                .as("the rows of %s", TABLE)
                .containsExactlyInAnyOrderElementsOf(packages);
    }

    @Test
    void each_row_names_modules_that_exist() throws IOException {
        for (Row row : rows()) {
            assertThat(row.modules())
                    .as("the modules of %s", row.testPackage())
                    .isNotEmpty()
                    .allMatch(module -> Files.exists(HOME.resolve(module).resolve("pom.xml")));
        }
    }

    private static List<Row> rows() throws IOException {
        return Files.readAllLines(TABLE).stream()
                .filter(line -> !line.startsWith("#"))
                .map(Row::parse)
                .toList();
    }
}
