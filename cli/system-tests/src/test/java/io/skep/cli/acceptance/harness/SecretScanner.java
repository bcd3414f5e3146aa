package io.skep.cli.acceptance.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Searches for secret values that must not appear anywhere. */
public record SecretScanner(List<String> secrets) {

    /** Returns the files under a directory that contain a secret. */
    public List<Path> scanFiles(Path directory) throws IOException {
        List<Path> matches = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                if (containsSecret(new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1))) {
                    matches.add(path);
                }
            }
        }
        return matches;
    }

    /**
     * Returns a probe for the command lines that contain a secret, including those of processes in containers. Most
     * processes are daemons, so one that has outlived 200 calls is read at every tenth only.
     */
    public Callable<List<String>> commandLineProbe() {
        Map<Path, Integer> sightings = new HashMap<>();
        return () -> {
            Set<Path> processes;
            try (Stream<Path> entries = Files.list(Path.of("/proc"))) {
                processes = entries.filter(entry ->
                                Character.isDigit(entry.getFileName().toString().charAt(0)))
                        .collect(Collectors.toSet());
            }
            sightings.keySet().retainAll(processes);
            List<String> lines = new ArrayList<>();
            for (Path process : processes) {
                int count = sightings.merge(process, 1, Integer::sum);
                if (count <= 200 || count % 10 == 0) {
                    lines.add(readCommandLine(process));
                }
            }
            return lines.stream().filter(this::containsSecret).toList();
        };
    }

    /** Returns whether the text contains a secret. */
    public boolean containsSecret(String text) {
        return secrets.stream().anyMatch(text::contains);
    }

    private static String readCommandLine(Path process) {
        try {
            return Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // The process has exited.
        }
    }
}
