package io.skep.provision.engine.installer;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Orders the versions of a package, for package managers that do not guarantee an order. Numbers are compared by value
 * and letters alphabetically. A pre-release suffix (a tilde for rpm; {@code _alpha}, {@code _beta}, {@code _pre} or
 * {@code _rc} for apk) sorts before everything else.
 */
public final class PackageVersion {

    /** Orders versions from newest to oldest. */
    public static final Comparator<String> NEWEST_FIRST = ((Comparator<String>) PackageVersion::compare).reversed();

    private static final Pattern PART = Pattern.compile("~|_(?=alpha|beta|pre|rc)|\\d+|[A-Za-z]+");
    private static final int NUMERIC_RANK = 3;

    private PackageVersion() {}

    private static int compare(String first, String second) {
        List<String> left = parts(first);
        List<String> right = parts(second);
        for (int index = 0; index < Math.max(left.size(), right.size()); index++) {
            String leftPart = index < left.size() ? left.get(index) : "";
            String rightPart = index < right.size() ? right.get(index) : "";
            int order = Integer.compare(rank(leftPart), rank(rightPart));
            if (order == 0) {
                order = rank(leftPart) == NUMERIC_RANK
                        ? new BigInteger(leftPart).compareTo(new BigInteger(rightPart))
                        : leftPart.compareTo(rightPart);
            }
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private static int rank(String part) {
        if (part.equals("~") || part.equals("_")) {
            return 0;
        } else if (part.isEmpty()) {
            return 1;
        }
        return Character.isDigit(part.charAt(0)) ? NUMERIC_RANK : 2;
    }

    private static List<String> parts(String version) {
        return PART.matcher(version).results().map(MatchResult::group).toList();
    }
}
