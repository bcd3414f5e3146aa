package io.skep.swarm.engineapi;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The start line and headers of an HTTP/1.1 message (RFC 9112). Their total size is limited.
 *
 * @param headers the header values by lowercase name
 */
public record HttpHead(String startLine, SortedMap<String, String> headers) {

    private static final int MAX_BYTES = 64 * 1024;
    private static final int INITIAL_LINE_CAPACITY = 64;
    private static final Pattern STATUS = Pattern.compile("\\d{3}");
    private static final Pattern LENGTH = Pattern.compile("\\d{1,18}");

    /**
     * Reads through the empty line that ends the headers. Fails if the stream ends first or the headers exceed 64 KiB.
     */
    public static HttpHead read(InputStream in) throws IOException {
        int remaining = MAX_BYTES;
        String startLine = readLine(in, remaining);
        remaining -= startLine.length();
        TreeMap<String, String> headers = new TreeMap<>();
        while (true) {
            String line = readLine(in, remaining);
            if (line.isEmpty()) {
                return new HttpHead(startLine, headers);
            }
            remaining -= line.length();
            int colon = line.indexOf(':');
            if (colon <= 0) {
                throw new ProtocolException("an HTTP header line has no colon");
            }
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
    }

    /** Returns the value of a header. The name must be lowercase. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Returns the status code of a response. */
    int status() throws ProtocolException {
        String[] parts = startLine.split(" ", 3);
        if (parts.length < 2
                || !parts[0].startsWith("HTTP/1.")
                || !STATUS.matcher(parts[1]).matches()) {
            throw new ProtocolException("not an HTTP response");
        }
        return Integer.parseInt(parts[1]);
    }

    /**
     * Returns the body that follows the headers. It has a fixed length, is chunked, or extends to the end of the
     * stream.
     */
    public InputStream body(InputStream in, boolean isRequest) throws IOException {
        if (header("transfer-encoding")
                .filter(encoding -> encoding.toLowerCase(Locale.ROOT).contains("chunked"))
                .isPresent()) {
            return BodyInput.chunked(in);
        }
        Optional<String> length = header("content-length");
        if (length.isPresent()) {
            return BodyInput.ofLength(in, parseLength(length.get()));
        }
        return isRequest || !hasBody() ? InputStream.nullInputStream() : in;
    }

    /** Returns whether this response has a known end, after which its connection can carry another request. */
    boolean allowsReuse() throws ProtocolException {
        boolean delimited = header("transfer-encoding").isPresent()
                || header("content-length").isPresent()
                || !hasBody();
        return delimited
                && header("connection").filter("close"::equalsIgnoreCase).isEmpty();
    }

    private boolean hasBody() throws ProtocolException {
        return status() != 204 && status() != 304;
    }

    private static long parseLength(String length) throws ProtocolException {
        if (!LENGTH.matcher(length).matches()) {
            throw new ProtocolException("the Content-Length header is not a number");
        }
        return Long.parseLong(length);
    }

    /**
     * Reads a line that ends with CRLF or LF and returns it without the terminator. Used for headers and chunk sizes.
     */
    static String readLine(InputStream in, int limit) throws IOException {
        byte[] line = new byte[INITIAL_LINE_CAPACITY];
        int length = 0;
        for (int nextByte = in.read(); nextByte != '\n'; nextByte = in.read()) {
            if (nextByte < 0) {
                throw new EOFException("the engine closed the connection early");
            }
            if (length >= limit) {
                throw new ProtocolException("the response headers are longer than " + MAX_BYTES + " bytes");
            }
            line = length < line.length ? line : Arrays.copyOf(line, 2 * length);
            line[length++] = (byte) nextByte;
        }
        int end = length > 0 && line[length - 1] == '\r' ? length - 1 : length;
        return new String(line, 0, end, StandardCharsets.UTF_8);
    }

    /**
     * Reads an HTTP body that has a known length, or that is chunked (RFC 9112, section 7.1). A read returns available bytes
     * without waiting for more. Not thread-safe.
     */
    private static final class BodyInput extends InputStream {

        private static final int MAX_LINE_LENGTH = 1024;
        private static final Pattern CHUNK_SIZE = Pattern.compile("[0-9a-fA-F]{1,15}");

        private final InputStream in;
        private final boolean chunked;
        private long remaining;
        private boolean started;
        private boolean ended;

        private BodyInput(InputStream in, boolean chunked, long length) {
            this.in = in;
            this.chunked = chunked;
            this.remaining = length;
        }

        static BodyInput chunked(InputStream in) {
            return new BodyInput(in, true, 0);
        }

        static BodyInput ofLength(InputStream in, long length) {
            return new BodyInput(in, false, length);
        }

        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (chunked && !ended && remaining == 0) {
                readChunkHeader();
            }
            if (remaining == 0) {
                return -1;
            }
            int count = in.read(target, offset, (int) Math.min(length, remaining));
            if (count < 0) {
                throw new EOFException("the engine closed the connection before the response was complete");
            }
            remaining -= count;
            return count;
        }

        private void readChunkHeader() throws IOException {
            if (started && !HttpHead.readLine(in, MAX_LINE_LENGTH).isEmpty()) {
                throw new ProtocolException("a chunk of the response is longer than its declared size");
            }
            started = true;
            String size =
                    HttpHead.readLine(in, MAX_LINE_LENGTH).split(";", 2)[0].strip();
            if (!CHUNK_SIZE.matcher(size).matches()) {
                throw new ProtocolException("a chunk of the response has no valid size");
            }
            remaining = Long.parseLong(size, 16);
            if (remaining == 0) {
                ended = true;
                while (!HttpHead.readLine(in, MAX_LINE_LENGTH).isEmpty()) {
                    // Skip the trailers, which skep does not use.
                }
            }
        }
    }
}
