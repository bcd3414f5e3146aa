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
 * @param plain whether unencrypted files may be read; with a key, true only while a state is encrypted for the first
 *     time
 */
public record StateEncryption(Optional<KeySource> key, List<KeySource> fallbacks, boolean plain) {
    /** No encryption. */
    public static final StateEncryption NONE = new StateEncryption(Optional.empty(), List.of(), true);

    private static final int FORMAT = 1;
    private static final String BEGINNING = "{\"sealed\":";

    public StateEncryption {
        fallbacks = List.copyOf(fallbacks);
    }

    /** Returns a configuration that encrypts with the key and rejects unencrypted files. */
    public static StateEncryption with(KeySource key, KeySource... fallbacks) {
        return new StateEncryption(Optional.of(key), List.of(fallbacks), false);
    }

    /** Returns a copy that also reads unencrypted files. */
    public StateEncryption readingPlain() {
        return new StateEncryption(key, fallbacks, true);
    }

    /** Returns whether new files are encrypted. */
    public boolean seals() {
        return key.isPresent();
    }

    /** Returns whether a file that starts with this text is encrypted. */
    public static boolean isSealed(String beginning) {
        return beginning.startsWith(BEGINNING);
    }

    /** Creates the envelope for a new file. Requires a key. */
    public EncryptionEnvelope envelope(EncryptionContext place) {
        KeySource.Wrapping wrapping = key.orElseThrow().forWriting();
        ObjectNode header = JsonNodeFactory.instance.objectNode();
        header.put("sealed", FORMAT);
        header.put("kind", place.kind());
        header.put("lineage", place.lineage());
        header.put("serial", place.serial());
        header.set("key", wrapping.description());
        byte[] dataKey = AesGcm.random(AesGcm.KEY_BYTES);
        String wrapped = Base64.getEncoder().encodeToString(AesGcm.seal(wrapping.key(), dataKey, header.toString()));
        header.put("data_key", wrapped);
        return new EncryptionEnvelope(header.toString(), place, AesGcm.key(dataKey));
    }

    /**
     * Opens the envelope of an existing file from its header.
     *
     * @throws UserError naming the file, if none of the keys decrypts it
     */
    public EncryptionEnvelope envelope(String header, String file) {
        ObjectNode parts = parsed(header, file);
        EncryptionContext place = new EncryptionContext(
                parts.path("kind").asString(""),
                parts.path("lineage").asString(""),
                parts.path("serial").asLong(0));
        byte[] wrapped = Base64Decoder.bytes(parts.path("data_key").asString("")).orElse(new byte[0]);
        String belongsTo = parts.without("data_key").toString();
        List<KeySource> sources = sources();
        if (sources.isEmpty()) {
            throw new UserError(file + " is encrypted. Set SKEP_STATE_PASSPHRASE to its passphrase, or configure its key in" + " the topology: skep { state { encryption { ... } } }.");
        }
        for (KeySource source : sources) {
            Optional<SecretKey> wrapping = wrappingKey(source, parts.path("key"), file);
            Optional<byte[]> dataKey = wrapping.flatMap(each -> AesGcm.open(each, wrapped, belongsTo));
            if (dataKey.isPresent()) {
                return new EncryptionEnvelope(header, place, AesGcm.key(dataKey.get()));
            }
        }
        throw new UserError("No configured key decrypts " + file + ": it was encrypted with another key, or its first line" + " was modified. Nothing was changed. If the key was rotated, add the old one in a fallback block.");
    }

    /** Returns the stored form of a document, which is the document itself if there is no key. */
    public byte[] sealed(EncryptionContext place, byte[] document) {
        if (key.isEmpty()) {
            return document;
        }
        EncryptionEnvelope envelope = envelope(place);
        String record = envelope.seal(1, new String(document, StandardCharsets.UTF_8));
        return (envelope.header() + "\n" + record + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the document in a stored file.
     *
     * @throws UserError if the file is of another kind, or is unencrypted although encryption is required
     */
    public byte[] opened(String kind, byte[] kept, String file) {
        int beginning = Math.min(kept.length, BEGINNING.length());
        if (!isSealed(new String(kept, 0, beginning, StandardCharsets.UTF_8))) {
            refusePlain(kind, file);
            return kept;
        }
        String text = new String(kept, StandardCharsets.UTF_8);
        List<String> lines = text.lines().toList();
        if (lines.size() != 2 || !text.endsWith("\n")) {
            throw new UserError(file + " is damaged: it is truncated. Restore it from a backup.");
        }
        EncryptionEnvelope envelope = envelope(lines.get(0), file);
        if (!envelope.place().kind().equals(kind)) {
            throw new UserError(
                    file + " is a " + envelope.place().kind() + " file, not a " + kind + " file.");
        }
        return envelope.open(1, lines.get(1), file).getBytes(StandardCharsets.UTF_8);
    }

    /** Throws unless unencrypted files may be read. */
    void refusePlain(String kind, String file) {
        if (!plain) {
            throw new UserError(
                    file + " is not encrypted, although a key is configured. It may have been tampered with. " + (kind.equals("plan") ? "Run `skep plan` again with the key." : "If you trust it and it was never encrypted, run `skep state rekey`."));
        }
    }

    private List<KeySource> sources() {
        List<KeySource> sources = new ArrayList<>(key.stream().toList());
        sources.addAll(fallbacks);
        return sources;
    }

    private static Optional<SecretKey> wrappingKey(KeySource source, JsonNode description, String file) {
        try {
            return source.forReading(description);
        } catch (UserError refused) {
            throw new UserError("Cannot decrypt " + file + ". " + refused.getMessage(), refused);
        }
    }

    private static ObjectNode parsed(String header, String file) {
        try {
            if (EnvelopeJson.read(header) instanceof ObjectNode parts) {
                int format = parts.path("sealed").asInt(0);
                if (format > FORMAT) {
                    throw new UserError(file + " was encrypted by a newer skep (format " + format + "; this version supports " + FORMAT + "). Upgrade skep.");
                }
                return parts;
            }
        } catch (JacksonException torn) {
            throw new UserError(file + " is damaged: its first line is truncated. Restore it from a backup.", torn);
        }
        throw new UserError(file + " is damaged: its first line is not a valid header. Restore it from a backup.");
    }
}
