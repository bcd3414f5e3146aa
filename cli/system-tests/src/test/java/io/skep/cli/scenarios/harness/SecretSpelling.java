package io.skep.cli.scenarios.harness;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The forms in which a search for leaks looks for secrets. */
public final class SecretSpelling {
    /** A shorter text turns up by chance in a key or a certificate. */
    private static final int MIN_ENCODED_LENGTH = 8;

    private SecretSpelling() {}

    /** Returns the secrets, and what the Base64 of any text has in it if that text has one of them. */
    public static List<String> inClearAndBase64(List<String> secrets) {
        return Stream.concat(secrets.stream(), secrets.stream().flatMap(SecretSpelling::inBase64))
                .toList();
    }

    /** Base64 encodes three bytes at a time, and a secret can start at any of them. */
    private static Stream<String> inBase64(String secret) {
        byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        return IntStream.range(0, Math.min(3, bytes.length))
                .mapToObj(skipped -> Arrays.copyOfRange(bytes, skipped, skipped + (bytes.length - skipped) / 3 * 3))
                .map(Base64.getEncoder()::encodeToString)
                .filter(encoded -> encoded.length() >= MIN_ENCODED_LENGTH);
    }
}
