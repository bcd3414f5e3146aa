package io.skep.provision.engine.spec;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Versions of Docker Engine that are known to break swarms, each with its date and source: {@code known-bad.txt} beside this class.
 *
 * @param version the beginning of the versions that are bad: {@code 28.2}
 * @param date when that was told, {@code 2025-06-11}
 * @param source where
 * @param trouble what breaks, and what is better
 */
public record KnownBadVersions(String version, String date, String source, String trouble) {

    /** Read once a topology names a version: most checks of one need none. */
    private static final class Known {
        private static final List<KnownBadVersions> ALL = read();
    }

    /** All that are known. */
    static List<KnownBadVersions> all() {
        return Known.ALL;
    }

    /** What to say of the version in an engine's block; empty where nothing bad is known of it. */
    public static Optional<Diagnostic> warning(Address block, Entries body, SourceRange place) {
        return Values.textOf(body, EngineSpec.VERSION)
                .flatMap(KnownBadVersions::of)
                .map(bad -> Diagnostic.warning(
                        "Engine version known to be bad",
                        block + ": of Docker Engine " + bad.version + " is known since " + bad.date + ": " + bad.trouble
                                + " (" + bad.source + ").",
                        place));
    }

    /** What is known of a version as people write it; a part of one such as {@code 28} may be a good one. */
    static Optional<KnownBadVersions> of(String asked) {
        String upstream = EngineVersion.beginning(asked);
        return all().stream()
                .filter(bad -> upstream.equals(bad.version)
                        || (upstream.startsWith(bad.version)
                                && ".+-~".indexOf(upstream.charAt(bad.version.length())) >= 0))
                .findFirst();
    }

    private static List<KnownBadVersions> read() {
        try (InputStream stream = KnownBadVersions.class.getResourceAsStream("known-bad.txt")) {
            if (stream == null) {
                throw new IllegalStateException("known-bad.txt is not packed");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" \\| ", 4))
                    .map(words -> new KnownBadVersions(words[0], words[1], words[2], words[3]))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read known-bad.txt", unreadable);
        }
    }
}
