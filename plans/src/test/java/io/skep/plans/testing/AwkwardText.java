package io.skep.plans.testing;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes seeded text out of pieces that mean something in HCL, or that reading it may change. Not thread-safe. */
public final class AwkwardText {

    private static final List<String> PIECES = Stream.of(
                    List.of("a", "word", "for", "null", "true", "1", "_", "-", ".", ",", "=", "é", "\uD83D\uDE00"),
                    List.of("\n", "\n", "\n\n", "\r\n", "\r", " ", "    ", "\t"),
                    List.of("EOT", "\nEOT\n", "\n  EOT \n", "<<EOT\n", "<<-EOT\n"),
                    List.of("$", "%", "{", "}", "${", "%{", "$${", "%%{", "${a}", "%{ if a }", "~}"),
                    List.of("\"", "'", "\\", "\\n", "\\u0041", "[", "]", "#", "//", "/*"),
                    List.of("\0", "\u0001", "\u001b[0m", "\u007f", "\u0085", "\u00a0", "\u200b", "\u2028", "\uFEFF"),
                    // A combining accent, the Ohm sign, and the letters of a Korean syllable are not in NFC.
                    List.of("e\u0301", "\u0301", "\u2126", "\u1100\u1161"))
            .flatMap(List::stream)
            .toList();

    private final Random random;

    public AwkwardText(long seed) {
        random = new Random(seed);
    }

    /** Returns a text that is not empty. Every third is a script of whole lines. */
    public String next() {
        return random.nextInt(3) == 0 ? pieces() + "\n" + pieces() + "\n" : pieces();
    }

    /** Returns a text without line breaks, as the key of an instance must be. */
    public String line() {
        return "k" + next().replaceAll("\\R", "");
    }

    private String pieces() {
        return random.ints(1 + random.nextInt(4), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }
}
