package io.skep.cli.machine.command;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sorts names in natural order, ignoring case, so that {@code web2} comes before {@code web10}. */
final class NaturalOrder {
    static final Comparator<String> NAMES = NaturalOrder::compare;

    private static final Pattern PART = Pattern.compile("\\d+|\\D+");

    private NaturalOrder() {}

    private static int compare(String one, String other) {
        Matcher left = PART.matcher(one.toLowerCase(Locale.ROOT));
        Matcher right = PART.matcher(other.toLowerCase(Locale.ROOT));
        while (true) {
            boolean more = left.find();
            if (!more || !right.find()) {
                return more ? 1 : right.find() ? -1 : one.compareTo(other);
            }
            String a = left.group();
            String b = right.group();
            boolean numbers = Character.isDigit(a.charAt(0)) && Character.isDigit(b.charAt(0));
            int order = numbers ? new BigInteger(a).compareTo(new BigInteger(b)) : a.compareTo(b);
            if (order != 0) {
                return order;
            }
        }
    }
}
