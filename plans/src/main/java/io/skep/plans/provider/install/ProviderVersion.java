package io.skep.plans.provider.install;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A semantic version. The pre-release and the build metadata are empty, or include their {@code -} and {@code +}. */
public record ProviderVersion(long major, long minor, long patch, String preRelease, String metadata)
        implements Comparable<ProviderVersion> {

    private static final Pattern SYNTAX =
            Pattern.compile("(\\d{1,18})(?:\\.(\\d{1,18}))?(?:\\.(\\d{1,18}))?(-[0-9A-Za-z.-]+)?(\\+[0-9A-Za-z.-]+)?");

    private static final Comparator<ProviderVersion> ORDER = Comparator.comparingLong(ProviderVersion::major)
            .thenComparingLong(ProviderVersion::minor)
            .thenComparingLong(ProviderVersion::patch)
            .thenComparing(version -> version.preRelease.isEmpty())
            .thenComparing(
                    version -> version.preRelease.replaceFirst("-", "").split("\\.", -1),
                    (left, right) -> Arrays.compare(left, right, ProviderVersion::compareIdentifiers));

    /** Parses a version. A missing minor or patch number is zero. */
    public static Optional<ProviderVersion> parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        return parts.matches()
                ? Optional.of(new ProviderVersion(
                        Long.parseLong(parts.group(1)),
                        Long.parseLong(Objects.toString(parts.group(2), "0")),
                        Long.parseLong(Objects.toString(parts.group(3), "0")),
                        Objects.toString(parts.group(4), ""),
                        Objects.toString(parts.group(5), "")))
                : Optional.empty();
    }

    private static int compareIdentifiers(String left, String right) {
        boolean leftIsNumber = left.matches("\\d+");
        if (leftIsNumber != right.matches("\\d+")) {
            return leftIsNumber ? -1 : 1;
        }
        return leftIsNumber ? new BigInteger(left).compareTo(new BigInteger(right)) : left.compareTo(right);
    }

    @Override
    public int compareTo(ProviderVersion other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch + preRelease + metadata;
    }
}
