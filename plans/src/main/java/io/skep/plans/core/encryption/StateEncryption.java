package io.skep.plans.core.encryption;

import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.SecretKey;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defines whether files are encrypted, and with which keys. An encrypted file is a JSON header line followed by one
 * encrypted record per line. A document is a single record.
 *
 * <p>Thread-safe.
 *
 * @param key the key that encrypts new files; if empty, files are written unencrypted
 * @param fallbacks additional keys that are only used to decrypt
 * @param allowsPlaintext whether unencrypted files may be read; with a key, true only while a state is encrypted for the first
 *     time
 */
public record StateEncryption(Optional<KeySource> key, List<KeySource> fallbacks, boolean allowsPlaintext) {
    /** No encryption. */
    public static final StateEncryption NONE = new StateEncryption(Optional.empty(), List.of(), true);

    private static final int FORMAT = 1;
    private static final String HEADER_PREFIX = "{\"sealed\":";

    public StateEncryption {
        fallbacks = List.copyOf(fallbacks);
    }

    /** Returns a copy that also reads unencrypted files. */
    public StateEncryption allowingPlaintext() {
        return new StateEncryption(key, fallbacks, true);
    }

    /** Returns whether new files are encrypted. */
    public boolean isEnabled() {
        return key.isPresent();
    }

    /** Returns whether a file that starts with this text is encrypted. */
    public static boolean isEncrypted(String prefix) {
        return prefix.startsWith(HEADER_PREFIX);
    }

    /** Creates the envelope for a new file. Requires a key. */
    public EncryptionEnvelope envelope(EncryptionContext context) {
        KeySource.WrappingKey wrapping = key.orElseThrow().keyForWriting();
        ObjectNode header = JsonNodeFactory.instance.objectNode();
        header.put("sealed", FORMAT);
        header.put("kind", context.kind());
        header.put("lineage", context.lineage());
        header.put("serial", context.serial());
        header.set("key", wrapping.description());
        byte[] dataKey = AesGcm.randomBytes(AesGcm.KEY_BYTES);
        String wrappedDataKey =
                Base64.getEncoder().encodeToString(AesGcm.encrypt(wrapping.key(), dataKey, header.toString()));
        header.put("data_key", wrappedDataKey);
        return new EncryptionEnvelope(header.toString(), context, AesGcm.key(dataKey));
    }

    /**
     * Opens the envelope of an existing file from its header.
     *
     * @throws UserError naming the file, if none of the keys decrypts it
     */
    public EncryptionEnvelope envelope(String header, String file) {
        ObjectNode fields = parseHeader(header, file);
        EncryptionContext context = new EncryptionContext(
                fields.path("kind").asString(""),
                fields.path("lineage").asString(""),
                fields.path("serial").asLong(0));
        byte[] wrappedDataKey = EncryptionEnvelope.decodeBase64(
                        fields.path("data_key").asString(""))
                .orElse(new byte[0]);
        String associatedData = fields.without("data_key").toString();
        List<KeySource> sources = keySources();
        if (sources.isEmpty()) {
            throw new UserError(
                    file + " is encrypted. Set SKEP_STATE_PASSPHRASE to its passphrase, or configure its key in"
                            + " the topology: skep { state { encryption { ... } } }.");
        }
        for (KeySource source : sources) {
            Optional<SecretKey> wrapping = wrappingKey(source, fields.path("key"), file);
            Optional<byte[]> dataKey =
                    wrapping.flatMap(candidate -> AesGcm.decrypt(candidate, wrappedDataKey, associatedData));
            if (dataKey.isPresent()) {
                return new EncryptionEnvelope(header, context, AesGcm.key(dataKey.get()));
            }
        }
        throw new UserError(
                "No configured key decrypts " + file + ": it was encrypted with another key, or its first line"
                        + " was modified. Nothing was changed. If the key was rotated, add the old one in a fallback block.");
    }

    /** Returns the stored form of a document, which is the document itself if there is no key. */
    public byte[] encrypt(EncryptionContext context, byte[] document) {
        if (key.isEmpty()) {
            return document;
        }
        EncryptionEnvelope envelope = envelope(context);
        String record = envelope.encrypt(1, new String(document, StandardCharsets.UTF_8));
        return (envelope.header() + "\n" + record + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the document in a stored file.
     *
     * @throws UserError if the file is of another kind, or is unencrypted although encryption is required
     */
    public byte[] decrypt(String kind, byte[] stored, String file) {
        int prefixLength = Math.min(stored.length, HEADER_PREFIX.length());
        if (!isEncrypted(new String(stored, 0, prefixLength, StandardCharsets.UTF_8))) {
            requirePlaintextAllowed(kind, file);
            return stored;
        }
        String text = new String(stored, StandardCharsets.UTF_8);
        List<String> lines = text.lines().toList();
        if (lines.size() != 2 || !text.endsWith("\n")) {
            throw new UserError(file + " is damaged: it is truncated. Restore it from a backup.");
        }
        EncryptionEnvelope envelope = envelope(lines.get(0), file);
        if (!envelope.context().kind().equals(kind)) {
            throw new UserError(file + " is a " + envelope.context().kind() + " file, not a " + kind + " file.");
        }
        return envelope.decrypt(1, lines.get(1), file).getBytes(StandardCharsets.UTF_8);
    }

    /** Throws unless unencrypted files may be read. */
    void requirePlaintextAllowed(String kind, String file) {
        if (!allowsPlaintext) {
            throw new UserError(
                    file + " is not encrypted, although a key is configured. It may have been tampered with. "
                            + (kind.equals("plan")
                                    ? "Run `skep plan` again with the key."
                                    : "If you trust it and it was never encrypted, run `skep state rekey`."));
        }
    }

    private List<KeySource> keySources() {
        List<KeySource> sources = new ArrayList<>(key.stream().toList());
        sources.addAll(fallbacks);
        return sources;
    }

    private static Optional<SecretKey> wrappingKey(KeySource source, JsonNode description, String file) {
        try {
            return source.keyForReading(description);
        } catch (UserError e) {
            throw new UserError("Cannot decrypt " + file + ". " + e.getMessage(), e);
        }
    }

    private static ObjectNode parseHeader(String header, String file) {
        try {
            if (EncryptionEnvelope.parseJson(header) instanceof ObjectNode fields) {
                int format = fields.path("sealed").asInt(0);
                if (format > FORMAT) {
                    throw new UserError(file + " was encrypted by a newer skep (format " + format
                            + "; this version supports " + FORMAT + "). Upgrade skep.");
                }
                return fields;
            }
        } catch (JacksonException e) {
            throw new UserError(file + " is damaged: its first line is truncated. Restore it from a backup.", e);
        }
        throw new UserError(file + " is damaged: its first line is not a valid header. Restore it from a backup.");
    }
}
