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

    private static int compare(String first, String second) {
        Matcher left = PART.matcher(first.toLowerCase(Locale.ROOT));
        Matcher right = PART.matcher(second.toLowerCase(Locale.ROOT));
        while (true) {
            boolean leftHasMore = left.find();
            if (!leftHasMore || !right.find()) {
                return leftHasMore ? 1 : right.find() ? -1 : first.compareTo(second);
            }
            String leftPart = left.group();
            String rightPart = right.group();
            boolean bothNumeric = Character.isDigit(leftPart.charAt(0)) && Character.isDigit(rightPart.charAt(0));
            int order = bothNumeric
                    ? new BigInteger(leftPart).compareTo(new BigInteger(rightPart))
                    : leftPart.compareTo(rightPart);
            if (order != 0) {
                return order;
            }
        }
    }
}
