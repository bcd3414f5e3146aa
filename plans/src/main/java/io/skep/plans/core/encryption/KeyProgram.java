package io.skep.plans.core.encryption;

import io.skep.plans.failure.UserError;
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
    private static final int LONGEST_ANSWER = 64 * 1024;
    private static final int LONGEST_COMPLAINT = 200;
    private static final int LARGEST_HANDLE = 16 * 1024;

    private final List<String> words;
    private final Path folder;
    private final int seconds;
    private final Map<JsonNode, SecretKey> opened = new HashMap<>();
    private Optional<Wrapping> current = Optional.empty();

    /**
     * Creates a key source.
     *
     * @param words the program and its arguments; must not be empty
     * @param folder the program's working directory
     * @param seconds the timeout for each response
     */
    public KeyProgram(List<String> words, Path folder, int seconds) {
        this.words = List.copyOf(words);
        this.folder = folder;
        this.seconds = seconds;
    }

    @Override
    public synchronized Wrapping forWriting() {
        Wrapping wrapping = current.orElseGet(this::asked);
        current = Optional.of(wrapping);
        return wrapping;
    }

    @Override
    public synchronized Optional<SecretKey> forReading(JsonNode description) {
        JsonNode handle = description.path(KIND);
        if (handle.isMissingNode()) {
            return Optional.empty();
        }
        SecretKey known = opened.get(handle);
        if (known == null) {
            ObjectNode request = request("open");
            request.set("handle", handle);
            known = key(answer(request));
            opened.put(handle, known);
        }
        return Optional.of(known);
    }

    private Wrapping asked() {
        JsonNode answer = answer(request("new"));
        JsonNode handle = answer.path("handle");
        if (handle.isMissingNode() || handle.toString().length() > LARGEST_HANDLE) {
            throw wrong("its response has no \"handle\", or the handle is longer than " + LARGEST_HANDLE + " characters");
        }
        ObjectNode description = JsonNodeFactory.instance.objectNode();
        description.set(KIND, handle);
        SecretKey key = key(answer);
        opened.put(handle, key);
        return new Wrapping(description, key);
    }

    private static ObjectNode request(String act) {
        return JsonNodeFactory.instance.objectNode().put("skep_key", 1).put("act", act);
    }

    private SecretKey key(JsonNode answer) {
        return Base64Decoder.bytes(answer.path("key").asString(""))
                .filter(bytes -> bytes.length == AesGcm.KEY_BYTES)
                .map(AesGcm::key)
                .orElseThrow(() -> wrong("its response has no \"key\" of " + AesGcm.KEY_BYTES + " bytes in Base64"));
    }

    private JsonNode answer(ObjectNode request) {
        Process process = started();
        try {
            CompletableFuture<byte[]> output = read(process.getInputStream());
            CompletableFuture<byte[]> complaints = read(process.getErrorStream());
            tell(process, request);
            byte[] text = output.get(seconds, TimeUnit.SECONDS);
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                throw wrong("it did not exit within " + seconds + " s");
            }
            if (process.exitValue() != 0) {
                throw wrong("it exited with code " + process.exitValue() + complaint(complaints.get()));
            }
            return EnvelopeJson.read(new String(text, StandardCharsets.UTF_8));
        } catch (TimeoutException late) {
            throw wrong("it did not respond within " + seconds + " s");
        } catch (ExecutionException unreadable) {
            throw wrong("its response cannot be read");
        } catch (JacksonException noJson) {
            throw wrong("its response is not a single JSON object");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw wrong("it was interrupted");
        } finally {
            process.destroyForcibly();
        }
    }

    private Process started() {
        try {
            return new ProcessBuilder(words).directory(folder.toFile()).start();
        } catch (IOException failed) {
            throw new UserError(
                    "Cannot start the key program " + words.getFirst() + ": " + failed.getMessage(), failed);
        }
    }

    /** Writes the request. A program that responds without reading it is accepted. */
    private static void tell(Process process, ObjectNode request) {
        try (OutputStream input = process.getOutputStream()) {
            input.write((request + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException notRead) {
            return; // the program may still respond
        }
    }

    private static CompletableFuture<byte[]> read(InputStream stream) {
        CompletableFuture<byte[]> read = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try (stream) {
                read.complete(stream.readNBytes(LONGEST_ANSWER));
            } catch (IOException | UncheckedIOException failed) {
                read.completeExceptionally(failed);
            }
        });
        return read;
    }

    private static String complaint(byte[] said) {
        String text = new String(said, StandardCharsets.UTF_8).strip().replaceAll("\\p{Cntrl}+", " ");
        return text.isEmpty() ? "" : ": " + text.substring(0, Math.min(text.length(), LONGEST_COMPLAINT));
    }

    private UserError wrong(String why) {
        return new UserError("The key program " + words.getFirst() + " did not return a key: " + why + ".");
    }

    /** Names the program but omits its arguments. */
    @Override
    public String toString() {
        return "the key program " + words.getFirst();
    }
}
