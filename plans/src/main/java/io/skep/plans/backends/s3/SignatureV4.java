package io.skep.plans.backends.s3;

import io.skep.plans.core.format.Sha256;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests with AWS Signature Version 4, as specified in "Signature Calculations for the Authorization Header:
 * transferring payload in a single chunk". Variable names follow the specification.
 */
final class SignatureV4 {
    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int DATE_LENGTH = 8;

    private final S3Credentials credentials;
    private final String region;

    SignatureV4(S3Credentials credentials, String region) {
        this.credentials = credentials;
        this.region = region;
    }

    /**
     * Returns the headers to add to a request. The signature also covers the given headers.
     *
     * @param path the URL-encoded path
     * @param query the query parameters, not encoded
     * @param headers the request's headers with lowercase names, including {@code host}
     */
    SortedMap<String, String> sign(
            String method,
            String path,
            SortedMap<String, String> query,
            Map<String, String> headers,
            byte[] body,
            Instant now) {
        String timestamp = TIMESTAMP_FORMAT.format(now);
        String payloadHash = Sha256.hex(body);
        TreeMap<String, String> addedHeaders =
                new TreeMap<>(Map.of("x-amz-date", timestamp, "x-amz-content-sha256", payloadHash));
        credentials.sessionToken().ifPresent(token -> addedHeaders.put("x-amz-security-token", token));
        TreeMap<String, String> headersToSign = new TreeMap<>(headers);
        headersToSign.putAll(addedHeaders);
        String signedHeaders = String.join(";", headersToSign.keySet());
        String canonicalHeaders = headersToSign.entrySet().stream()
                .map(header -> header.getKey() + ":" + header.getValue().strip() + "\n")
                .collect(Collectors.joining());
        String canonicalRequest =
                String.join("\n", method, path, canonicalQuery(query), canonicalHeaders, signedHeaders, payloadHash);
        String scope = timestamp.substring(0, DATE_LENGTH) + "/" + region + "/s3/aws4_request";
        String stringToSign = String.join(
                "\n",
                "AWS4-HMAC-SHA256",
                timestamp,
                scope,
                Sha256.hex(canonicalRequest.getBytes(StandardCharsets.UTF_8)));
        String signature =
                HexFormat.of().formatHex(hmac(signingKey(timestamp.substring(0, DATE_LENGTH)), stringToSign));
        addedHeaders.put(
                "authorization",
                "AWS4-HMAC-SHA256 Credential=" + credentials.accessKeyId() + "/" + scope + ",SignedHeaders="
                        + signedHeaders + ",Signature=" + signature);
        return addedHeaders;
    }

    /** Returns the canonical query string, which is both signed and sent. */
    static String canonicalQuery(SortedMap<String, String> query) {
        return query.entrySet().stream()
                .map(parameter -> uriEncode(parameter.getKey()) + "=" + uriEncode(parameter.getValue()))
                .collect(Collectors.joining("&"));
    }

    /**
     * Returns the canonical path, which is both signed and sent. Every character except letters, digits, {@code -._~}
     * and {@code /} is percent-encoded as UTF-8.
     */
    static String canonicalPath(String path) {
        return uriEncode(path).replace("%2F", "/");
    }

    private static String uriEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private byte[] signingKey(String date) {
        byte[] key = ("AWS4" + credentials.secretAccessKey()).getBytes(StandardCharsets.UTF_8);
        for (String scopePart : new String[] {date, region, "s3", "aws4_request"}) {
            key = hmac(key, scopePart);
        }
        return key;
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime must provide HmacSHA256", e);
        }
    }
}
