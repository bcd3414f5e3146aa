package io.skep.plans.schema;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses sizes in Docker's syntax, such as {@code 512m}, {@code 2g} or {@code 1.5GiB}. Units are always powers of 1024.
 */
final class SizeSyntax {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?) ?([kmgtp]?)(?:i?b)?");
    private static final String UNITS = "kmgtp";
    private static final BigDecimal UNIT_FACTOR = BigDecimal.valueOf(1024);

    private SizeSyntax() {}

    /** Returns the number of whole bytes, or empty if the text is not a size or the result does not fit in a long. */
    static Optional<BigDecimal> parseBytes(String text) {
        Matcher matcher = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int power = matcher.group(2).isEmpty() ? 0 : UNITS.indexOf(matcher.group(2)) + 1;
        BigDecimal bytes = new BigDecimal(matcher.group(1))
                .multiply(UNIT_FACTOR.pow(power))
                .setScale(0, RoundingMode.DOWN);
        return bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0 ? Optional.of(bytes) : Optional.empty();
    }
}
