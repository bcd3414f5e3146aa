package io.skep.cli.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One configuration, in three stages: as created, as updated and as replaced. In its text, {@code «a|b|c»} stands for one
 * alternative at each stage, and the last alternative holds for the later stages.
 */
record Configuration(String name, String template) {
    static final Path RESOURCES =
            Path.of(System.getProperty("skep.home"), "cli/system-tests/src/test/resources/differential");

    private static final Pattern ALTERNATIVES = Pattern.compile("«([^»]*)»");
    private static final Pattern BLOCK =
            Pattern.compile("(?m)^(resource|data|module|output) \"(\\w+)\"(?: \"(\\w+)\")?");

    /** Reads each provider's file, in which {@code ### NAME} starts a configuration. */
    static List<Configuration> all() throws IOException {
        List<Configuration> all = new ArrayList<>();
        for (String provider : List.of("local", "random", "tls", "dns", "postgresql", "restapi")) {
            Stream.of(read(provider).split("(?m)^### "))
                    .skip(1)
                    .map(section -> section.split("\n", 2))
                    .forEach(parts -> all.add(new Configuration(provider + ": " + parts[0], parts[1])));
        }
        return all;
    }

    static String read(String name) throws IOException {
        return Files.readString(RESOURCES.resolve(name + ".txt"));
    }

    String text(int stage) {
        return ALTERNATIVES.matcher(template).replaceAll(match -> {
            String[] alternatives = match.group(1).split("\\|", -1);
            return Matcher.quoteReplacement(alternatives[Math.min(stage, alternatives.length) - 1]);
        });
    }

    /** Returns the addresses of its blocks, in the order in which they are written. That of an output is {@code output.NAME}. */
    List<String> blocks() {
        return BLOCK.matcher(text(1) + text(2) + text(3))
                .results()
                .map(block -> (block.group(1) + "." + block.group(2)
                                + (block.group(3) == null ? "" : "." + block.group(3)))
                        .replaceFirst("^resource\\.", ""))
                .distinct()
                .toList();
    }

    static boolean isIn(String block, String address) {
        return address.equals(block) || address.startsWith(block + "[") || address.startsWith(block + ".");
    }
}
