package io.skep.cli.acceptance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Searches for secret values that must not appear anywhere. */
record SecretScanner(List<String> secrets) {

    /** Returns the files under a directory that contain a secret. */
    List<Path> scanFiles(Path directory) throws IOException {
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

    /** Returns the command lines of running processes that contain a secret, including processes in containers. */
    List<String> scanCommandLines() {
        List<String> matches = new ArrayList<>();
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            for (Path process : processes.toList()) {
                if (Character.isDigit(process.getFileName().toString().charAt(0))) {
                    String line = readCommandLine(process);
                    if (containsSecret(line)) {
                        matches.add(line);
                    }
                }
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return matches;
    }

    /** Returns whether the text contains a secret. */
    boolean containsSecret(String text) {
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
