package io.skep.provision.engine.spec;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Versions of an engine as people write them: the whole of it, its beginning, or a range. {@code ~> 28.5} is 28.5 and whatever is newer within 28;
 * {@code ~> 28.5.1} is 28.5.1 and whatever is newer within 28.5, as in Terraform.
 */
public final class EngineVersion {

    private static final Pattern RANGE = Pattern.compile("~>\\s*(\\d{1,9}(?:\\.\\d{1,9})+)");
    private static final Pattern NUMBERS = Pattern.compile("\\d{1,9}(?:\\.\\d{1,9})*");

    private EngineVersion() {}

    /** Whether it can be any version at all. */
    public static boolean understood(String wanted) {
        return RANGE.matcher(wanted).matches() || wanted.matches("[0-9A-Za-z][0-9A-Za-z.+:~_-]*");
    }

    /**
     * Whether an engine's version is one that was asked for. {@code 20.10} is {@code 20.10.24+dfsg1} and not {@code 20.1}; a package's version asked
     * for, {@code 5:28.5.2-1~debian.12~bookworm}, is that of the engine in it.
     */
    public static boolean fits(String wanted, String version) {
        return packaged(wanted, version) || begins(upstream(wanted), version);
    }

    /** Whether a package's version, with or without an epoch, is one that was asked for. */
    public static boolean packaged(String wanted, String version) {
        String upstream = upstream(version);
        Matcher range = RANGE.matcher(wanted);
        return range.matches()
                ? within(numbers(range.group(1)), numbers(upstream))
                : version.equals(wanted) || upstream.equals(wanted) || begins(upstream, wanted);
    }

    /** Whether a version, or all that were asked for, are before a major one; of what begins with no number nobody knows. */
    public static boolean before(int major, String version) {
        int[] numbers = numbers(beginning(version));
        return numbers.length > 0 && numbers[0] < major;
    }

    /** What every version that was asked for begins with: {@code 28.5} where that is {@code ~> 28.5.1}. */
    static String beginning(String wanted) {
        Matcher range = RANGE.matcher(wanted);
        return range.matches() ? range.group(1).replaceFirst("\\.\\d+$", "") : upstream(wanted);
    }

    private static String upstream(String version) {
        return version.substring(version.indexOf(':') + 1);
    }

    private static boolean begins(String longer, String shorter) {
        return !shorter.isEmpty()
                && longer.startsWith(shorter)
                && longer.length() > shorter.length()
                && ".+-~".indexOf(longer.charAt(shorter.length())) >= 0;
    }

    private static boolean within(int[] least, int[] version) {
        int fixed = least.length - 1;
        return Arrays.compare(version, least) >= 0
                && version.length >= fixed
                && Arrays.equals(version, 0, fixed, least, 0, fixed);
    }

    private static int[] numbers(String version) {
        Matcher numbers = NUMBERS.matcher(version);
        return numbers.lookingAt()
                ? Arrays.stream(numbers.group().split("\\.", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray()
                : new int[0];
    }
}
