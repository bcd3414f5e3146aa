package io.skep.plans.core.format;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The format of a JSON file that detects its own corruption. The file has a {@code format_version}, a {@code checksum}
 * of the version and the content, and the content itself. Whitespace does not affect the checksum. In format 1, the
 * checksum covered only the content.
 *
 * @param contentKey the key of the content, such as {@code state} or {@code plan}
 * @param migrations one migration for each older format, in order
 * @param remedy what to do if such a file is damaged
 */
public record ChecksummedDocument(String contentKey, List<FormatMigration> migrations, List<NextStep> remedy) {
    public ChecksummedDocument {
        migrations = List.copyOf(migrations);
    }

    /** Returns the newest supported format, which is the one that skep writes. */
    public int version() {
        return migrations.size() + 1;
    }

    /** Serializes a record as the bytes of a file. */
    public byte[] write(Object record, StoredJson json) {
        JsonNode body = json.toTree(record);
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.put("format_version", version());
        document.put("checksum", checksum(version(), json.toJson(body)));
        document.set(contentKey, body);
        return (json.toPrettyJson(document) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the checksum that {@link #write} stores for a record. */
    public String checksum(Object record, StoredJson json) {
        return checksum(version(), json.toJson(record));
    }

    /**
     * Parses a file of any supported format.
     *
     * @throws UserError naming the file, if it is damaged or has a newer format
     */
    public <T> T read(byte[] bytes, String file, Class<T> type, StoredJson json) {
        return readVersioned(bytes, file, type, json).content();
    }

    /** A file's content, migrated to the newest format, and the format in which it was written. */
    public record Versioned<T>(int format, T content) {}

    /** Parses a file as {@link #read} does, for a caller that completes a migration itself. */
    public <T> Versioned<T> readVersioned(byte[] bytes, String file, Class<T> type, StoredJson json) {
        if (bytes.length == 0) {
            throw damagedError(file, "it is empty");
        }
        JsonNode document = parse(bytes, file, json);
        int format = readFormatVersion(document, file);
        JsonNode body = document.path(contentKey);
        // The three keys are format_version, checksum and the content. The checksum would not cover a fourth.
        if (!document.path("checksum").asString("").equals(checksum(format, json.toJson(body)))
                || document.size() != 3) {
            throw damagedError(file, "its checksum does not match its content");
        }
        try {
            FormatMigration.migrateToLatest(body, format, migrations);
            return new Versioned<>(format, json.read(body, type));
        } catch (JacksonException e) {
            throw new UserError(
                    "Cannot read " + file + ": " + e.getOriginalMessage()
                            + ". Was it written by another version of skep?",
                    e);
        }
    }

    private int readFormatVersion(JsonNode document, String file) {
        JsonNode format = document.path("format_version");
        if (!format.isIntegralNumber() || !format.canConvertToInt() || format.intValue() < 1) {
            throw damagedError(file, "it has no format_version");
        } else if (format.intValue() > version()) {
            throw new NewerFormatException(file + " was written by a newer skep (format " + format.intValue()
                    + "; this version supports " + version() + "). Nothing was changed. Upgrade skep.");
        }
        return format.intValue();
    }

    private JsonNode parse(byte[] bytes, String file, StoredJson json) {
        try {
            return json.parse(new String(bytes, StandardCharsets.UTF_8));
        } catch (JacksonException e) {
            throw damagedError(file, "it is truncated or is not valid JSON");
        }
    }

    private UserError damagedError(String file, String reason) {
        return new UserError(file + " is damaged: " + reason + ".", remedy);
    }

    private String checksum(int format, String body) {
        String input = format > 1 ? "{\"format_version\":" + format + ",\"" + contentKey + "\":" + body + "}" : body;
        return "sha256:" + Sha256.hex(input);
    }
}
