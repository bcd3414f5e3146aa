package io.skep.swarm.stack.compose.yaml;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An unquoted number as Docker's YAML parser reads it: underscores are ignored, and a leading zero means octal.
 *
 * @param integer whether Docker holds it as an integer, and not as a floating-point number
 */
public record YamlNumber(BigDecimal value, boolean integer) {

    private static final int MAX_LENGTH = 400;
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0x([0-9a-f]+)|0o?([0-7]+)|0b([01]+)|(0|[1-9][0-9]*))");
    private static final int[] BASES = {16, 8, 2, 10};
    private static final Pattern FLOAT = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)(e[-+]?[0-9]+)?");

    /** Returns the number, or empty if Docker reads the text as a string. */
    public static Optional<YamlNumber> parse(String text) {
        if (text.isEmpty() || text.length() > MAX_LENGTH || "+-.0123456789".indexOf(text.charAt(0)) < 0) {
            return Optional.empty();
        }
        String digits = text.replace("_", "").toLowerCase(Locale.ROOT);
        Matcher integer = INTEGER.matcher(digits);
        for (int index = 0; index < BASES.length && integer.matches(); index++) {
            String group = integer.group(index + 2);
            if (group != null && new BigInteger(group, BASES[index]).bitLength() <= Long.SIZE) {
                BigInteger value = new BigInteger(integer.group(1) + group, BASES[index]);
                return Optional.of(new YamlNumber(new BigDecimal(value), true));
            }
        }
        return FLOAT.matcher(digits).matches() && Double.isFinite(Double.parseDouble(digits))
                ? Optional.of(new YamlNumber(
                        BigDecimal.valueOf(Double.parseDouble(digits)).stripTrailingZeros(), false))
                : Optional.empty();
    }

    /** Returns the string to which Docker converts the number where a string is expected. */
    public String asDockerText() {
        int exponent = value.precision() - value.scale() - 1;
        if (integer || (exponent >= -4 && exponent < 6)) {
            return value.toPlainString();
        }
        return value.movePointLeft(exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }
}
