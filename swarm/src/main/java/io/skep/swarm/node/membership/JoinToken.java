package io.skep.swarm.node.membership;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A swarm join token, fetched just before it is used. It is never stored, and {@code toString} does not reveal it. */
final class JoinToken {

    private static final Pattern FORMAT = Pattern.compile("SWMTKN-[12]-(?:\\d-)?([0-9a-z]{50})-([0-9a-z]+)");

    private final String text;
    private final String digest;

    private JoinToken(String text, String digest) {
        this.text = text;
        this.digest = digest;
    }

    /**
     * Parses a token.
     *
     * @throws IllegalArgumentException if the text is not a join token; the message does not include the text
     */
    static JoinToken parse(String text) {
        Matcher matcher = FORMAT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("the manager returned an invalid join token");
        }
        return new JoinToken(text, matcher.group(1));
    }

    /** Returns the digest of the certificate authority that the token belongs to. */
    String digest() {
        return digest;
    }

    /** Returns the secret token text, for use in the body of the join request. */
    String reveal() {
        return text;
    }

    @Override
    public String toString() {
        return "(join token)";
    }
}
