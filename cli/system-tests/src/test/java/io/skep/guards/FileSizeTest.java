package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that source files stay small enough to read at one sitting. */
class FileSizeTest {
    private static final int HARD_LIMIT = 500;
    private static final int PERCENTILE_90_LIMIT = 260;

    private record Source(Path path, int lines) {
        @Override
        public String toString() {
            return lines + " " + path;
        }
    }

    private final Path home = Path.of(System.getProperty("skep.home"));

    @Test
    void no_java_file_is_longer_than_the_hard_limit() throws IOException {
        List<Source> all = sources("java");
        assertThat(all).isNotEmpty();
        assertThat(all)
                .as("Java files over %d lines", HARD_LIMIT)
                .filteredOn(source -> source.lines() > HARD_LIMIT)
                .isEmpty();
    }

    @Test
    void main_files_stay_within_the_90th_percentile_limit() throws IOException {
        List<Source> main = sources("main").stream()
                .filter(source -> !source.path().endsWith("package-info.java"))
                .toList();
        String longest =
                main.reversed().stream().limit(10).map(Source::toString).collect(Collectors.joining("\n"));
        assertThat(percentile(main, 0.9))
                .as("90th percentile; longest:\n%s", longest)
                .isLessThanOrEqualTo(PERCENTILE_90_LIMIT);
    }

    private static int percentile(List<Source> sorted, double fraction) {
        return sorted.get((int) Math.ceil(sorted.size() * fraction) - 1).lines();
    }

    /**
     * Returns skep's Java files under {@code src/<part>}, shortest first. For "java", returns those under any {@code
     * src}.
     */
    private List<Source> sources(String part) throws IOException {
        return JavaSources.all().stream()
                .filter(file -> home.relativize(file).toString().matches(".*\\bsrc/.*"))
                .filter(file -> part.equals("java") || file.toString().contains("/src/" + part + "/"))
                .map(this::measure)
                .sorted(Comparator.comparingInt(Source::lines))
                .toList();
    }

    private Source measure(Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            return new Source(home.relativize(file), Math.toIntExact(lines.count()));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
