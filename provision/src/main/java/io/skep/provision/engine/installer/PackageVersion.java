package io.skep.provision.engine.installer;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The order of one package's versions, for installers whose tools print them in no order that is promised: numbers by their value, letters by the
 * alphabet, and what follows a tilde, as rpm has it, or is a candidate, as apk writes it, before everything.
 */
public final class PackageVersion {

    /** The newest first. */
    public static final Comparator<String> NEWEST_FIRST = ((Comparator<String>) PackageVersion::compare).reversed();

    private static final Pattern PART = Pattern.compile("~|_(?=alpha|beta|pre|rc)|\\d+|[A-Za-z]+");
    private static final int NUMBER = 3;

    private PackageVersion() {}

    private static int compare(String one, String other) {
        List<String> left = parts(one);
        List<String> right = parts(other);
        for (int index = 0; index < Math.max(left.size(), right.size()); index++) {
            String mine = index < left.size() ? left.get(index) : "";
            String its = index < right.size() ? right.get(index) : "";
            int order = Integer.compare(rank(mine), rank(its));
            if (order == 0) {
                order = rank(mine) == NUMBER
                        ? new BigInteger(mine).compareTo(new BigInteger(its))
                        : mine.compareTo(its);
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
        return Character.isDigit(part.charAt(0)) ? NUMBER : 2;
    }

    private static List<String> parts(String version) {
        return PART.matcher(version).results().map(MatchResult::group).toList();
    }
}
