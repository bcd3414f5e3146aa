package io.skep.plans.core.encryption;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.Wording;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.crypto.SecretKey;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A key source that runs an external program, such as a client of a key management service or a hardware token. The
 * program is started once per request. It reads one JSON object from standard input and writes one to standard output:
 *
 * <ul>
 * <li>{@code {"skep_key": 1, "act": "new"}} returns {@code {"key": K, "handle": H}}, where K is 32 bytes in Base64 and
 *   H is any value that identifies the key.
 * <li>{@code {"skep_key": 1, "act": "open", "handle": H}} returns {@code {"key": K}}.
 * </ul>
 *
 * <p>The handle is stored unencrypted. Keys pass only through pipes, never through arguments or files.
 */
public final class KeyProgram implements KeySource {
    private static final String KIND = "program";
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;
    private static final int MAX_HANDLE_LENGTH = 16 * 1024;

    private final List<String> command;
    private final Path directory;
    private final int timeoutSeconds;
    private final Map<JsonNode, SecretKey> keysByHandle = new HashMap<>();
    private Optional<WrappingKey> current = Optional.empty();

    /**
     * Creates a key source.
     *
     * @param command the program and its arguments; must not be empty
     * @param directory the program's working directory
     * @param timeoutSeconds the timeout for each response
     */
    public KeyProgram(List<String> command, Path directory, int timeoutSeconds) {
        this.command = List.copyOf(command);
        this.directory = directory;
        this.timeoutSeconds = timeoutSeconds;
    }

    @Override
    public synchronized WrappingKey keyForWriting() {
        WrappingKey wrapping = current.orElseGet(this::requestNewKey);
        current = Optional.of(wrapping);
        return wrapping;
    }

    @Override
    public synchronized Optional<SecretKey> keyForReading(JsonNode description) {
        JsonNode handle = description.path(KIND);
        if (handle.isMissingNode()) {
            return Optional.empty();
        }
        SecretKey key = keysByHandle.get(handle);
        if (key == null) {
            ObjectNode request = newRequest("open");
            request.set("handle", handle);
            key = parseKey(exchange(request));
            keysByHandle.put(handle, key);
        }
        return Optional.of(key);
    }

    private WrappingKey requestNewKey() {
        JsonNode response = exchange(newRequest("new"));
        JsonNode handle = response.path("handle");
        if (handle.isMissingNode() || handle.toString().length() > MAX_HANDLE_LENGTH) {
            throw failure("its response has no \"handle\", or the handle is longer than " + MAX_HANDLE_LENGTH
                    + " characters");
        }
        ObjectNode description = JsonNodeFactory.instance.objectNode();
        description.set(KIND, handle);
        SecretKey key = parseKey(response);
        keysByHandle.put(handle, key);
        return new WrappingKey(description, key);
    }

    private static ObjectNode newRequest(String action) {
        return JsonNodeFactory.instance.objectNode().put("skep_key", 1).put("act", action);
    }

    private SecretKey parseKey(JsonNode response) {
        return EncryptionEnvelope.decodeBase64(response.path("key").asString(""))
                .filter(bytes -> bytes.length == AesGcm.KEY_BYTES)
                .map(AesGcm::key)
                .orElseThrow(() -> failure("its response has no \"key\" of " + AesGcm.KEY_BYTES + " bytes in Base64"));
    }

    private JsonNode exchange(ObjectNode request) {
        Process process = start();
        try {
            CompletableFuture<byte[]> output = readAsync(process.getInputStream());
            CompletableFuture<byte[]> stderr = readAsync(process.getErrorStream());
            sendRequest(process, request);
            byte[] text = output.get(timeoutSeconds, TimeUnit.SECONDS);
            if (!process.waitFor(timeoutSeconds, TimeUnit.SECONDS)) {
                throw failure("it did not exit within " + timeoutSeconds + " s");
            }
            if (process.exitValue() != 0) {
                throw failure("it exited with code " + process.exitValue() + formatStderr(stderr.get()));
            }
            return EncryptionEnvelope.parseJson(new String(text, StandardCharsets.UTF_8));
        } catch (TimeoutException e) {
            throw failure("it did not respond within " + timeoutSeconds + " s");
        } catch (ExecutionException e) {
            throw failure("its response cannot be read");
        } catch (JacksonException e) {
            throw failure("its response is not a single JSON object");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("it was interrupted");
        } finally {
            process.destroyForcibly();
        }
    }

    private Process start() {
        Inspection.refuse("start a process");
        try {
            return new ProcessBuilder(command).directory(directory.toFile()).start();
        } catch (IOException e) {
            throw new UserError("Cannot start the key program " + command.getFirst() + ": " + e.getMessage(), e);
        }
    }

    /** Writes the request. A program that responds without reading it is accepted. */
    private static void sendRequest(Process process, ObjectNode request) {
        try (OutputStream input = process.getOutputStream()) {
            input.write((request + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException notRead) {
            return; // the program may still respond
        }
    }

    private static CompletableFuture<byte[]> readAsync(InputStream stream) {
        CompletableFuture<byte[]> future = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try (stream) {
                future.complete(stream.readNBytes(MAX_RESPONSE_BYTES));
            } catch (IOException | UncheckedIOException e) {
                future.completeExceptionally(e);
            }
        });
        return future;
    }

    private static String formatStderr(byte[] stderr) {
        String text = new String(stderr, StandardCharsets.UTF_8).strip().replaceAll("\\p{Cntrl}+", " ");
        return text.isEmpty() ? "" : ": " + Wording.errorOutput(text);
    }

    private UserError failure(String reason) {
        return new UserError("The key program " + command.getFirst() + " did not return a key: " + reason + ".");
    }

    /** Names the program but omits its arguments. */
    @Override
    public String toString() {
        return "the key program " + command.getFirst();
    }
}
