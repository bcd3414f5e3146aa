package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every test belongs to a command. {@code ./dev test} runs those without a tag, {@code ./dev slow} and
 * {@code ./dev plugins} those with their tags, and {@code ./dev full} all others.
 */
class TestCommandsTest {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Pattern AREAS = Pattern.compile("(?m)^areas=\\((.*)\\)$");
    private static final Set<String> OTHER_TAGS = Set.of("tools", "long", "lab", "soak", "alone", "slow", "plugins");

    private static List<TestClass> classes;
    private static Set<String> areas;

    @BeforeAll
    static void readTestsAndAreas() throws IOException {
        classes = TestClass.parse(JavaSources.all().stream()
                .filter(file -> file.toString().contains("/src/test/java/"))
                .toList());
        Matcher declared = AREAS.matcher(Files.readString(HOME.resolve("dev")));
        assertThat(declared.find()).isTrue();
        areas = Set.of(declared.group(1).split(" "));
    }

    @Test
    void every_test_belongs_to_a_command() {
        assertThat(problemsOf(classes)).isEmpty();
    }

    @Test
    void every_area_has_tests() {
        assertThat(classes.stream().flatMap(TestCommandsTest::tagSetsOf).flatMap(Set::stream))
                .containsAll(areas);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    class SampleChecks { @Test void t() {} }                      | Surefire does not find
                    abstract class SampleTest { @Test void t() {} }               | Surefire does not find
                    class SampleTest { static class InTest { @Test void t() {} } } | Surefire does not find
                    class SampleTest { @Tag("nightly") @Test void t() {} }        | unknown tag nightly
                    @Tag("slow") class SampleTest { @Test void t() {} }           | needs both
                    @Tag("volumes") class SampleTest { @Test void t() {} }        | needs both
                    @Tag("alone") class SampleTest { @Test void t() {} }          | only in the subpackages of acceptance
                    @Tag("plugins") class SampleTest { @Test void t() {} }        | only in the module drivers
                    """)
    void a_test_outside_the_commands_is_reported(String source, String problem, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("Sample.java"), source);

        assertThat(problemsOf(TestClass.parse(List.of(file))))
                .singleElement()
                .asString()
                .contains(problem);
    }

    private static List<String> problemsOf(List<TestClass> all) {
        List<String> problems = new ArrayList<>();
        for (TestClass type : all) {
            if (!type.tagsOfTests().isEmpty() && !runs(type, all)) {
                problems.add(type.file() + ": Surefire does not find " + type.name()
                        + ". It needs a top-level class whose name ends in Test.");
            }
            tagSetsOf(type)
                    .flatMap(tags -> problemsOfTags(type.file().toString(), tags).stream())
                    .distinct()
                    .forEach(problem -> problems.add(type.file() + ": " + problem));
        }
        return problems;
    }

    /** A contract's tests run in the classes that extend it. */
    private static boolean runs(TestClass type, List<TestClass> all) {
        return type.isFoundBySurefire()
                || all.stream()
                        .anyMatch(subtype -> !subtype.name().equals(type.name())
                                && subtype.supertypes().contains(type.name())
                                && runs(subtype, all));
    }

    /** A class without tests of its own gives its tags to those that it inherits. */
    private static Stream<Set<String>> tagSetsOf(TestClass type) {
        return type.tagsOfTests().isEmpty() ? Stream.of(type.tags()) : type.tagsOfTests().stream();
    }

    private static List<String> problemsOfTags(String file, Set<String> tags) {
        List<String> problems = new ArrayList<>();
        Set<String> unknown = new HashSet<>(tags);
        unknown.removeAll(OTHER_TAGS);
        boolean hasArea = unknown.removeAll(areas);
        unknown.forEach(tag -> problems.add("unknown tag " + tag));
        if (tags.contains("slow") != hasArea) {
            problems.add("a test of ./dev slow needs both the tag slow and that of an area");
        }
        if (tags.contains("alone") && !file.matches(".*/acceptance/\\w+/\\w+\\.java")) {
            problems.add("./dev looks for the tag alone only in the subpackages of acceptance");
        }
        if (tags.contains("plugins") && !file.contains("/drivers/src/")) {
            problems.add("./dev looks for the tag plugins only in the module drivers");
        }
        return problems;
    }
}
