package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that stored data is migrated where it is read, and that no other main source knows of an earlier release of skep. */
class EarlierReleasesTest {
    /** A stack has releases too, so the word alone says nothing. */
    private static final Pattern MENTION = Pattern.compile(
            "(?<![\\w.\"-])0\\.[1-9]\\d?\\.0(?![.-]?\\w)|_0_[1-9]_0"
                    + "|\\b(skep|releases?|up to|since|until|before) 0\\.[1-9](?!\\d)"
                    + "|\\b(earlier|older|previous|first) (releases|(releases?|versions?) of skep|skep\\b)(?! of (a|the|its) )"
                    + "|\\b(earlier|older) release('s)? (plan|script|wr[io]te|stored|saved|created|disabled|took)"
                    + "|\\b(by|of|from) an (earlier|older) release\\b|\\bold plans\\b",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\n\\s*(\\*|//|#|\\+ \")?\\s*");

    @Test
    void only_migrations_know_of_earlier_releases() throws IOException {
        Map<String, String> mentions = new TreeMap<>();
        for (Path file : mainSources()) {
            String name = file.getFileName().toString();
            Matcher mention =
                    MENTION.matcher(LINE_BREAK.matcher(Files.readString(file)).replaceAll(" "));
            if (mention.find()) {
                mentions.put(name, mention.group());
            }
        }

        assertThat(mentions)
                .isNotEmpty()
                .allSatisfy((name, _) -> assertThat(name).containsIgnoringCase("migration"));
    }

    @Test
    void a_release_of_skep_is_told_from_other_numbers_and_releases() {
        assertThat(List.of(
                        "Up to 0.6, it",
                        "of 0.3.0.",
                        "CODE_OF_0_3_0",
                        "Earlier releases stored",
                        "an older skep",
                        "saved by an earlier release"))
                .allMatch(text -> MENTION.matcher(text).find());
        assertThat(List.of(
                        "sleep 0.5",
                        "0.0.0.0",
                        "10.1.0.0/16",
                        "0.8.0-pg17",
                        "before 0.14",
                        "back to an earlier release"))
                .noneMatch(text -> MENTION.matcher(text).find());
    }

    private static List<Path> mainSources() throws IOException {
        List<Path> roots = JavaSources.all().stream()
                .map(Path::toString)
                .filter(file -> file.contains("/src/main/java/"))
                .map(file -> Path.of(file.substring(0, file.lastIndexOf("/src/main/java/")), "src/main"))
                .distinct()
                .toList();
        List<Path> sources = new ArrayList<>();
        for (Path root : roots) {
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(file -> file.toString().matches(".*\\.(java|sh)")).forEach(sources::add);
            }
        }
        return sources;
    }
}
