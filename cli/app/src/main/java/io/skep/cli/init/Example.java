package io.skep.cli.init;

import io.skep.plans.local.ClassPathDirectory;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An example that ships with skep. The build packs the repository's {@code examples} directory into this module's jar.
 *
 * @param firstCommand the skep command that works right after the example is written, without an account or variables
 */
public record Example(String name, String summary, String firstCommand) {

    /** The examples that run without an account or machines, the simplest first. */
    private static final List<Example> READY_TO_RUN = List.of(
            new Example("quickstart", "a three-node swarm in containers on this machine", "apply"),
            new Example("simulated", "23 hosts in memory; needs no Docker and no account", "apply"),
            new Example("stack", "Compose files deployed as a stack, in memory", "apply"),
            new Example("yaml", "a topology written in YAML, in memory", "apply"),
            new Example("shop", "modules, variables, checks and tests, in memory", "apply"),
            new Example("classroom", "a cluster for each student that expires, in memory", "apply"),
            new Example("local-providers", "Terraform providers generate secrets for hosts in memory", "init"),
            new Example("docker-full-stack", "four hosts and six services, in containers or on your hosts", "apply"),
            new Example("https", "an application built from source behind Caddy, in containers", "apply"),
            new Example("blue-green", "two releases behind HAProxy and a switch, in containers", "apply"));

    private static final String TOPOLOGY_FILE = "main.hcl";
    private static final String IMAGE_SCRIPT = "make-image.sh";
    private static final String SHARED_IMAGE_SCRIPT = "../images/" + IMAGE_SCRIPT;
    private static final Pattern DOCS_LINK = Pattern.compile("\\[([^]]+)]\\(\\.\\./\\.\\./(docs/[^)#]+)[^)]*\\)");

    /** Returns every example: first those that are ready to run, then those that show a driver, by name. */
    public static List<Example> all() {
        List<Example> all = new ArrayList<>(READY_TO_RUN);
        Set<String> listed = READY_TO_RUN.stream().map(Example::name).collect(Collectors.toSet());
        try (Stream<Path> directories = Files.list(ClassPathDirectory.of(Example.class, "examples"))) {
            for (Path directory : directories.sorted().toList()) {
                String name = directory.getFileName().toString();
                Path topology = directory.resolve(TOPOLOGY_FILE);
                if (!listed.contains(name) && Files.exists(topology)) {
                    all.add(new Example(name, summaryOf(topology), "validate"));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the examples", e);
        }
        return all;
    }

    /** Turns a topology's opening comment, such as "# Three servers.", into "three servers". */
    private static String summaryOf(Path topology) throws IOException {
        String comment = UserFiles.readText(topology).lines().findFirst().orElseThrow();
        String sentence = comment.replaceAll("^# |\\.$", "");
        return Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1);
    }

    public static Optional<Example> find(String name) {
        return all().stream().filter(example -> example.name.equals(name)).findFirst();
    }

    /**
     * Returns the text of each file by its relative path. No file refers to anything outside the example's directory.
     */
    SortedMap<String, String> files() {
        try {
            return readFiles(ClassPathDirectory.of(Example.class, "examples"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the example " + name, e);
        }
    }

    private SortedMap<String, String> readFiles(Path examples) throws IOException {
        Path directory = examples.resolve(name);
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                String text = UserFiles.readText(file);
                if (text.contains(SHARED_IMAGE_SCRIPT)) {
                    files.put(IMAGE_SCRIPT, UserFiles.readText(examples.resolve("images/" + IMAGE_SCRIPT)));
                }
                files.put(directory.relativize(file).toString(), rewriteRepositoryPaths(text));
            }
        }
        return files;
    }

    private String rewriteRepositoryPaths(String text) {
        String rewritten =
                text.replace("./skep -chdir=examples/" + name, "skep").replace(SHARED_IMAGE_SCRIPT, IMAGE_SCRIPT);
        return DOCS_LINK
                .matcher(rewritten)
                .replaceAll(link -> link.group(1).equals(link.group(2)) ? "skep's `$2`" : "$1 (skep's `$2`)");
    }
}
