package io.skep.provision.engine.spec;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Matches engine versions against constraints. A constraint is a full version, a prefix or a range. As in Terraform,
 * {@code ~> 28.5} allows 28.5 and any later 28.x, {@code ~> 28.5.1} allows 28.5.1 and any later 28.5.x, and
 * {@code >= 28} allows 28.0 and every later version.
 */
public final class EngineVersion {

    private static final Pattern RANGE = Pattern.compile("~>\\s*(\\d{1,9}(?:\\.\\d{1,9})+)");
    private static final Pattern OPEN_RANGE = Pattern.compile(">=\\s*(\\d{1,9}(?:\\.\\d{1,9})*)");
    private static final Pattern NUMBERS = Pattern.compile("\\d{1,9}(?:\\.\\d{1,9})*");

    private EngineVersion() {}

    /** Returns whether the text is a syntactically valid constraint. */
    public static boolean isValidConstraint(String constraint) {
        return RANGE.matcher(constraint).matches()
                || isOpenRange(constraint)
                || constraint.matches("[0-9A-Za-z][0-9A-Za-z.+:~_-]*");
    }

    /**
     * Returns whether an engine's version satisfies a constraint. {@code 20.10} matches {@code 20.10.24+dfsg1}, but
     * {@code 20.1} does not. A package version such as {@code 5:28.5.2-1~debian.12~bookworm} matches the engine in that
     * package.
     */
    public static boolean matches(String constraint, String version) {
        return matchesPackage(constraint, version) || hasVersionPrefix(withoutEpoch(constraint), version);
    }

    /** Returns whether a package version, with or without an epoch, satisfies a constraint. */
    public static boolean matchesPackage(String constraint, String version) {
        String upstream = withoutEpoch(version);
        Matcher openRange = OPEN_RANGE.matcher(constraint);
        if (openRange.matches()) {
            return Arrays.compare(parseNumbers(upstream), parseNumbers(openRange.group(1))) >= 0;
        }
        Matcher range = RANGE.matcher(constraint);
        return range.matches()
                ? isInRange(parseNumbers(range.group(1)), parseNumbers(upstream))
                : version.equals(constraint) || upstream.equals(constraint) || hasVersionPrefix(upstream, constraint);
    }

    /** Returns whether a version or a constraint has a number that can be compared. */
    public static boolean isKnown(String version) {
        return isOpenRange(version) || parseNumbers(commonPrefix(version)).length > 0;
    }

    /**
     * Returns whether a version lies between {@code first} and {@code last}, inclusive.
     *
     * @param last the upper end. A prefix such as {@code 28} includes every 28.x, and an empty
     *     string means no limit.
     * @param version a version or a constraint. A constraint stands for the newest version that it
     *     allows, because skep installs that one.
     */
    public static boolean isBetween(String first, String last, String version) {
        int[] numbers = newestOf(commonPrefix(version));
        return isKnown(version)
                && Arrays.compare(parseNumbers(first), numbers) <= 0
                && Arrays.compare(numbers, newestOf(last)) <= 0;
    }

    /** Returns whether two versions, or versions of packages, have the same first number. */
    public static boolean haveSameMajor(String one, String other) {
        return majorOf(one) == majorOf(other);
    }

    /** Returns whether a version has higher numbers than another. The revisions of packages do not count. */
    public static boolean isNewer(String version, String than) {
        return Arrays.compare(parseNumbers(withoutEpoch(version)), parseNumbers(withoutEpoch(than))) > 0;
    }

    /** Returns the numbers of a version or of a package's version: {@code 29.1.3} for {@code 5:29.1.3-0ubuntu3}. */
    public static String numbersOf(String version) {
        Matcher numbers = NUMBERS.matcher(withoutEpoch(version));
        return numbers.lookingAt() ? numbers.group() : "";
    }

    private static int majorOf(String version) {
        return newestOf(withoutEpoch(version))[0];
    }

    private static boolean isOpenRange(String constraint) {
        return OPEN_RANGE.matcher(constraint).matches();
    }

    /**
     * Returns the highest version with a prefix, by filling its missing parts with the largest int.
     */
    private static int[] newestOf(String prefix) {
        int[] given = parseNumbers(prefix);
        return IntStream.range(0, 3)
                .map(index -> index < given.length ? given[index] : Integer.MAX_VALUE)
                .toArray();
    }

    /**
     * Returns the prefix shared by all versions that a constraint allows, such as {@code 28.5} for {@code ~> 28.5.1}.
     */
    private static String commonPrefix(String constraint) {
        if (isOpenRange(constraint)) {
            return "";
        }
        Matcher range = RANGE.matcher(constraint);
        return range.matches() ? range.group(1).replaceFirst("\\.\\d+$", "") : withoutEpoch(constraint);
    }

    private static String withoutEpoch(String version) {
        return version.substring(version.indexOf(':') + 1);
    }

    private static boolean hasVersionPrefix(String version, String prefix) {
        return !prefix.isEmpty()
                && version.startsWith(prefix)
                && version.length() > prefix.length()
                && ".+-~".indexOf(version.charAt(prefix.length())) >= 0;
    }

    private static boolean isInRange(int[] minimum, int[] version) {
        int fixed = minimum.length - 1;
        return Arrays.compare(version, minimum) >= 0
                && version.length >= fixed
                && Arrays.equals(version, 0, fixed, minimum, 0, fixed);
    }

    private static int[] parseNumbers(String version) {
        Matcher numbers = NUMBERS.matcher(version);
        return numbers.lookingAt()
                ? Arrays.stream(numbers.group().split("\\.", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray()
                : new int[0];
    }
}
