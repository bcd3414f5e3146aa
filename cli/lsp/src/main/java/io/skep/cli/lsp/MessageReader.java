package io.skep.cli.lsp;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.lsp4j.jsonrpc.MessageConsumer;
import org.eclipse.lsp4j.jsonrpc.MessageIssueException;
import org.eclipse.lsp4j.jsonrpc.json.MessageJsonHandler;
import org.eclipse.lsp4j.jsonrpc.messages.Message;
import org.eclipse.lsp4j.jsonrpc.messages.RequestMessage;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseMessage;

/**
 * Reads the editor's messages, and answers an unreadable message with an error.
 *
 * <p>This class replaces LSP4J's own reader, which has two faults. That reader allocates whatever length a header
 * claims. It also logs a malformed message instead of answering it, and the logged text may hold a secret.
 */
final class MessageReader {
    private static final int MAX_MESSAGE_BYTES = 64 << 20;
    private static final int MAX_HEADER_LENGTH = 1000;

    /**
     * Matches the length header at the end of a line. If a message declared too short a length, the rest of its content
     * precedes the next header on the same line. The pattern skips that rest, so that reading can resume.
     */
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length: *(\\d{1,18})$");

    private final InputStream in;
    private final MessageJsonHandler json;
    private final MessageConsumer writer;
    private boolean stopped;

    MessageReader(InputStream in, MessageJsonHandler json, MessageConsumer writer) {
        this.in = new BufferedInputStream(in);
        this.json = json;
        this.writer = writer;
    }

    /** Ends {@link #readAll} after the message that is being handled. */
    void stop() {
        stopped = true;
    }

    /** Hands each message to the endpoint, until the stream ends. */
    void readAll(MessageConsumer endpoint) {
        try {
            OptionalLong length = OptionalLong.empty();
            while (!stopped) {
                Optional<String> line = readHeader();
                if (line.isEmpty()) {
                    return;
                }
                Matcher header = CONTENT_LENGTH.matcher(line.get());
                if (header.find()) {
                    length = OptionalLong.of(Long.parseLong(header.group(1)));
                } else if (line.get().isEmpty()) {
                    readContent(length, endpoint);
                    length = OptionalLong.empty();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the editor's messages", e);
        }
    }

    /** Returns the next line, or only its last part if it is very long. Returns empty at the end of the stream. */
    private Optional<String> readHeader() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next == '\n') {
                return Optional.of(line.toString().strip());
            } else if (line.length() == MAX_HEADER_LENGTH) {
                line.delete(0, MAX_HEADER_LENGTH / 2);
            }
            line.append((char) next);
        }
        return Optional.empty();
    }

    private void readContent(OptionalLong length, MessageConsumer endpoint) throws IOException {
        if (length.isEmpty()) {
            refuse(ResponseErrorCode.ParseError, "The message has no Content-Length header.");
        } else if (length.getAsLong() > MAX_MESSAGE_BYTES) {
            refuse(ResponseErrorCode.InvalidRequest, "The message is larger than 64 MiB.");
            discard(length.getAsLong());
        } else {
            dispatch(new String(in.readNBytes((int) length.getAsLong()), StandardCharsets.UTF_8), endpoint);
        }
    }

    /** Drops that many bytes of input. They are read rather than skipped, because a pipe cannot seek. */
    private void discard(long length) throws IOException {
        byte[] buffer = new byte[1 << 16];
        for (long left = length; left > 0 && !stopped; left -= buffer.length) {
            int wanted = (int) Math.min(left, buffer.length);
            stopped = in.readNBytes(buffer, 0, wanted) < wanted;
        }
    }

    private void dispatch(String content, MessageConsumer endpoint) {
        Message message;
        try {
            message = json.parseMessage(content);
        } catch (MessageIssueException e) {
            // JSON-RPC forbids an answer to a notification or a response, even to an invalid one.
            if (e.getRpcMessage() instanceof RequestMessage request) {
                refuse(request, ResponseErrorCode.InvalidParams, "The message is not valid.");
            }
            return;
        } catch (RuntimeException | StackOverflowError _) {
            refuse(ResponseErrorCode.ParseError, "The message is not valid JSON-RPC.");
            return;
        }
        if (message == null) {
            refuse(ResponseErrorCode.ParseError, "The message is empty.");
        } else {
            endpoint.consume(message);
        }
    }

    /** Answers a request with an error. */
    void refuse(RequestMessage request, ResponseErrorCode code, String reason) {
        ResponseMessage response = errorResponse(code, reason);
        response.setRawId(request.getRawId());
        writer.consume(response);
    }

    private void refuse(ResponseErrorCode code, String reason) {
        writer.consume(errorResponse(code, reason));
    }

    private static ResponseMessage errorResponse(ResponseErrorCode code, String reason) {
        ResponseError error = new ResponseError();
        error.setCode(code);
        error.setMessage(reason);
        ResponseMessage response = new ResponseMessage();
        response.setError(error);
        return response;
    }
}
