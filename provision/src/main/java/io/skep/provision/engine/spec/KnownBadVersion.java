package io.skep.provision.engine.spec;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;

/**
 * A Docker Engine version that is known to break swarms. The entries come from the resource {@code known-bad.txt} next
 * to this class.
 *
 * @param version the prefix of the affected versions, such as {@code 28.2}
 * @param date when the problem was reported, such as {@code 2025-06-11}
 * @param source the URL of the report
 * @param description what breaks, and which version to use instead
 */
public record KnownBadVersion(String version, String date, String source, String description) {

    /** Loads the list lazily, because it is needed only if a topology sets a version. */
    private static final class Holder {
        private static final List<KnownBadVersion> ALL = read();
    }

    /** Returns all entries. */
    static List<KnownBadVersion> all() {
        return Holder.ALL;
    }

    /** Returns a warning if the version in an engine block is known to be bad. */
    public static Optional<Diagnostic> warning(Address block, Entries body, SourceRange range) {
        return EngineSpec.of(body)
                .version()
                .flatMap(KnownBadVersion::find)
                .map(bad -> Diagnostic.warning(
                        "Engine version has a known issue",
                        block + ": Docker Engine " + bad.version + " has had a known issue since " + bad.date + ": "
                                + bad.description + " (" + bad.source + ").",
                        range));
    }

    /**
     * Returns the entry that covers a version constraint. A broader constraint such as {@code 28} has no entry, because
     * it also allows good versions.
     */
    static Optional<KnownBadVersion> find(String constraint) {
        String prefix = EngineVersion.commonPrefix(constraint);
        return all().stream()
                .filter(bad -> prefix.equals(bad.version)
                        || (prefix.startsWith(bad.version) && ".+-~".indexOf(prefix.charAt(bad.version.length())) >= 0))
                .findFirst();
    }

    private static List<KnownBadVersion> read() {
        return Scripts.loadVerbatim(KnownBadVersion.class, "known-bad.txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" \\| ", 4))
                .map(fields -> new KnownBadVersion(fields[0], fields[1], fields[2], fields[3]))
                .toList();
    }
}
