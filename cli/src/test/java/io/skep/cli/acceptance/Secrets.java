package io.skep.cli.acceptance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Searches for secret values that must not appear anywhere. */
record Secrets(List<String> words) {

    /** Returns the files under a directory that contain a secret. */
    List<Path> filesBelow(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                if (in(new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1))) {
                    found.add(path);
                }
            }
        }
        return found;
    }

    /** Returns the command lines of running processes that contain a secret, including processes in containers. */
    List<String> commandLines() {
        List<String> found = new ArrayList<>();
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            for (Path process : processes.toList()) {
                if (Character.isDigit(process.getFileName().toString().charAt(0))) {
                    String line = commandLine(process);
                    if (in(line)) {
                        found.add(line);
                    }
                }
            }
        } catch (IOException unreadable) {
            throw new java.io.UncheckedIOException(unreadable);
        }
        return found;
    }

    /** Returns whether the text contains a secret. */
    boolean in(String text) {
        return words.stream().anyMatch(text::contains);
    }

    private static String commandLine(Path process) {
        try {
            return Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return ""; // The process has exited.
        }
    }
}
