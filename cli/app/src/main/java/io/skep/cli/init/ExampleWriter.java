package io.skep.cli.init;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes an example into a directory, creating the directory if necessary. Existing files are never overwritten: if one
 * conflicts with the example, nothing is written.
 */
public record ExampleWriter(Path directory) {

    /**
     * The relative paths of the files that were created, that were appended to, and that already existed and were left
     * unchanged.
     */
    public record WrittenFiles(List<String> created, List<String> appended, List<String> kept) {}

    private static final String README = "README.md";
    private static final String GITIGNORE = ".gitignore";
    private static final String IGNORE_COMMENT =
            "# skep: state and private keys, saved plans, image archives, variables";
    private static final List<String> IGNORE_PATTERNS =
            List.of(".skep/", "*.plan", "/images/*.tar", "*.skepvars", "*.skepvars.json", ".env", ".env.*");
    private static final Set<String> SINGLE_FILE_TOPOLOGIES = Set.of("topology.yaml", "topology.yml", "topology.json");

    public WrittenFiles write(Example example) {
        SortedMap<String, String> files = example.files();
        WrittenFiles result = new WrittenFiles(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        try {
            requireNoConflicts(example, files.keySet());
            for (Map.Entry<String, String> file : files.entrySet()) {
                if (file.getKey().equals(README) && exists(README)) {
                    result.kept().add(README);
                } else {
                    create(file.getKey(), file.getValue());
                    result.created().add(file.getKey());
                }
            }
            updateGitignore(result);
        } catch (AccessDeniedException e) {
            throw new UserError("Cannot write " + e.getFile() + ": permission denied.", e);
        } catch (IOException e) {
            throw new UserError("Cannot write the example into " + directory + ": " + e.getMessage(), e);
        }
        return result;
    }

    /**
     * Fails if an existing file conflicts with the example. Any other topology file is a conflict too, because skep
     * would read it together with the example.
     */
    private void requireNoConflicts(Example example, Set<String> files) throws IOException {
        if (!Files.isDirectory(directory)) {
            if (Files.exists(directory)) {
                throw new UserError(directory + " is not a directory.");
            }
            return;
        }
        Set<String> conflicts = new TreeSet<>();
        try (Stream<Path> entries = Files.list(directory)) {
            entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.endsWith(".hcl") || SINGLE_FILE_TOPOLOGIES.contains(name))
                    .forEach(conflicts::add);
        }
        for (String file : files) {
            if (!file.equals(README) && exists(file)) {
                conflicts.add(file);
            }
            for (Path parent = Path.of(file).getParent(); parent != null; parent = parent.getParent()) {
                if (exists(parent.toString()) && !Files.isDirectory(directory.resolve(parent))) {
                    conflicts.add(parent.toString());
                }
            }
        }
        if (!conflicts.isEmpty()) {
            throw new UserError(directory + " already contains " + String.join(", ", conflicts)
                    + ", so nothing was written. Use a new directory: skep -chdir=DIR init -example "
                    + example.name());
        }
    }

    /** Adds skep's patterns to the directory's {@code .gitignore}, for a new topology that is no example. */
    public void ignoreSecretFiles() {
        try {
            updateGitignore(new WrittenFiles(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
        } catch (IOException e) {
            throw new UserError(
                    "The topology is written, but " + GITIGNORE + " cannot be: " + e.getMessage()
                            + ". Add these patterns to it: " + String.join(" ", IGNORE_PATTERNS),
                    e);
        }
    }

    private void updateGitignore(WrittenFiles result) throws IOException {
        if (!exists(GITIGNORE)) {
            create(GITIGNORE, ignoreBlock(IGNORE_PATTERNS));
            result.created().add(GITIGNORE);
            return;
        }
        Path file = directory.resolve(GITIGNORE);
        // Git reads this file as bytes, so it need not be UTF-8.
        String existingText = Files.readString(file, StandardCharsets.ISO_8859_1);
        List<String> existingPatterns = existingText.lines().map(String::strip).toList();
        List<String> missing = IGNORE_PATTERNS.stream()
                .filter(pattern -> !existingPatterns.contains(pattern))
                .toList();
        if (missing.isEmpty()) {
            result.kept().add(GITIGNORE);
            return;
        }
        String separator = existingText.isEmpty() || existingText.endsWith("\n") ? "" : "\n";
        Files.writeString(file, separator + ignoreBlock(missing), StandardOpenOption.APPEND);
        result.appended().add(GITIGNORE);
    }

    private static String ignoreBlock(List<String> patterns) {
        return IGNORE_COMMENT + "\n" + String.join("\n", patterns) + "\n";
    }

    private boolean exists(String file) {
        return Files.exists(directory.resolve(file), LinkOption.NOFOLLOW_LINKS);
    }

    private void create(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Path parent = Path.of(name).getParent();
        Files.createDirectories(parent == null ? directory : directory.resolve(parent));
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }
}
