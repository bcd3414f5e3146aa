package io.skep.plans.hcl.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Inputs for formatter tests: the cases recorded from {@code terraform fmt}, and the example topologies. In the
 * recorded cases, {@code ␍} stands for a carriage return and {@code ␀} removes the newline after it.
 */
final class Corpus {
    record Case(String name, String input, String formatted) {
        @Override
        public String toString() {
            return name;
        }
    }

    private Corpus() {}

    static List<Case> recordedCases() {
        try (InputStream stream = Corpus.class.getResourceAsStream("terraform-fmt.txt")) {
            String content = new String(Objects.requireNonNull(stream).readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(content.split("(?m)^=== "))
                    .filter(text -> !text.isEmpty())
                    .map(Corpus::parseCase)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Case parseCase(String text) {
        int nameEnd = text.indexOf('\n');
        int separatorIndex = text.indexOf("--- becomes\n");
        return new Case(
                text.substring(0, nameEnd),
                decode(text.substring(nameEnd + 1, separatorIndex)),
                decode(text.substring(separatorIndex + "--- becomes\n".length())));
    }

    private static String decode(String text) {
        return text.replace("␀\n", "").replace("␍", "\r");
    }

    /** Returns every HCL and variables file under the examples directory. */
    static List<Path> examples() {
        try (Stream<Path> files = Files.walk(Path.of(System.getProperty("skep.home"), "examples"))) {
            return files.filter(file ->
                            file.toString().endsWith(".hcl") || file.toString().endsWith(".skepvars"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String textOf(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the input and output of every recorded case, and the text of every example. */
    static List<String> texts() {
        return Stream.concat(
                        recordedCases().stream().flatMap(testCase -> Stream.of(testCase.input(), testCase.formatted())),
                        examples().stream().map(Corpus::textOf))
                .toList();
    }
}
