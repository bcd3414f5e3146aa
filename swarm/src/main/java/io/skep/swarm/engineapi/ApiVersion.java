package io.skep.swarm.engineapi;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An Engine API version, such as 1.41. It is negotiated per host from the {@code Api-Version} header of {@code /_ping},
 * because the engines in one swarm may be years apart.
 */
public record ApiVersion(int major, int minor) implements Comparable<ApiVersion> {

    /** The newest API version that this module was written against. */
    public static final ApiVersion NEWEST = new ApiVersion(1, 55);

    /** The oldest API version that has the features this module needs. */
    public static final ApiVersion OLDEST = new ApiVersion(1, 40);

    private static final Pattern PATTERN = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    /**
     * Parses a version such as {@code 1.41}.
     *
     * @throws IllegalArgumentException if the text is not a version
     */
    public static ApiVersion parse(String text) {
        Matcher matcher = PATTERN.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is not an API version");
        }
        return new ApiVersion(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
    }

    /** Returns the newest version that both skep and an engine with this version support. */
    public ApiVersion negotiated() {
        return compareTo(NEWEST) < 0 ? this : NEWEST;
    }

    @Override
    public int compareTo(ApiVersion other) {
        return major != other.major ? Integer.compare(major, other.major) : Integer.compare(minor, other.minor);
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
