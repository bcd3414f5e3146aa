package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.NewestEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A topology copied into a test's own directory under a test-specific name, so that no other hosts are touched. Hosts
 * with that name that an interrupted test run left behind are removed first. Tests edit the topology's text as a user
 * would. A lab host that a test declares without a system gets the {@link NewestEngine}.
 */
public record Example(Path directory, String name) {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));

    /** Copies an example, and the scripts that build its images, under {@code root}. */
    public static Example copyOf(String example, String name, Path root) throws IOException, InterruptedException {
        Example copy = createEmpty(name, root);
        copy(HOME.resolve("examples").resolve(example), copy.directory());
        copy.edit("name = \"" + parseTopologyName(copy.text()) + "\"", "name = \"" + name + "\"");
        return copy;
    }

    /** Creates a topology from the given text under {@code root}. */
    public static Example fromText(String text, String name, Path root) throws IOException, InterruptedException {
        Example example = createEmpty(name, root);
        example.write(NewestEngine.asDefaultIn(text));
        return example;
    }

    private static Example createEmpty(String name, Path root) throws IOException, InterruptedException {
        new Lab(name).removeAll();
        copy(HOME.resolve("examples/images"), root.resolve("images"));
        return new Example(Files.createDirectories(root.resolve(name)), name);
    }

    /** Returns the topology's text. */
    public String text() {
        try {
            return Files.readString(directory.resolve("main.hcl"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces text that must occur exactly once in the topology. */
    public void edit(String before, String after) {
        String text = text();
        String written = NewestEngine.asDefaultIn(before);
        assertThat(text.split(java.util.regex.Pattern.quote(written), -1))
                .as("\"%s\" occurs exactly once in the topology", before)
                .hasSize(2);
        write(text.replace(written, NewestEngine.asDefaultIn(after)));
    }

    /** Appends text to the topology. */
    public void append(String addition) {
        write(text() + "\n" + NewestEngine.asDefaultIn(addition));
    }

    public Skep skep() {
        return new Skep(directory);
    }

    public Skep skep(Map<String, String> environment) {
        return new Skep(directory, environment);
    }

    public Lab lab() {
        return new Lab(name);
    }

    public void write(String text) {
        try {
            Files.writeString(directory.resolve("main.hcl"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String parseTopologyName(String text) {
        return text.lines()
                .filter(line -> line.strip().startsWith("name = \""))
                .findFirst()
                .map(line -> line.substring(line.indexOf('"') + 1, line.lastIndexOf('"')))
                .orElseThrow();
    }

    /**
     * Copies the files that are kept in the repository, skipping any state and images left by a developer's own run.
     */
    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                String relative = from.relativize(path).toString();
                if (relative.startsWith(".skep") || relative.endsWith(".tar")) {
                    continue;
                }
                Path target = to.resolve(relative);
                if (Files.isDirectory(path)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(path, target, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }
}
