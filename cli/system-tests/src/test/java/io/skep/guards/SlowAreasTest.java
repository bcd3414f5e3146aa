package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code ./dev slow} runs tests by area, so a slow test outside the known areas would never run. */
class SlowAreasTest {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Pattern AREAS = Pattern.compile("(?m)^areas=\\((.*)\\)$");
    private static final Pattern SLOW = Pattern.compile("@Tag\\(\"slow\"\\)\\s+(?:@Tag\\(\"(\\w+)\"\\))?");

    @Test
    void every_slow_tag_is_followed_by_an_area_and_every_area_has_tests() throws IOException {
        Matcher declared = AREAS.matcher(Files.readString(HOME.resolve("dev")));
        assertThat(declared.find()).isTrue();
        List<String> used = new ArrayList<>();
        for (Path test : JavaSources.all().stream()
                .filter(file -> file.toString().endsWith("Test.java"))
                .toList()) {
            SLOW.matcher(Files.readString(test))
                    .results()
                    .forEach(tag -> used.add(tag.group(1) == null ? "no area in " + test : tag.group(1)));
        }

        assertThat(used).containsOnly(declared.group(1).split(" "));
    }

    @Test
    void tests_that_run_alone_are_in_the_package_in_which_dev_looks_for_them() throws IOException {
        for (Path source : JavaSources.all()) {
            if (source.getFileName().toString().endsWith("Test.java")
                    && Files.readString(source).contains("@Tag(\"alone\")")) {
                assertThat(source.toString()).matches(".*/acceptance/\\w+/\\w+Test\\.java");
            }
        }
    }
}
