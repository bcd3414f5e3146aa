package io.skep.plans.core.format;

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
 * @param content the key of the content, such as {@code state} or {@code plan}
 * @param upgrades one migration for each older format, in order
 * @param remedy the advice to print if such a file is damaged
 */
public record ChecksummedDocument(String content, List<FormatMigration> upgrades, String remedy) {
    public ChecksummedDocument {
        upgrades = List.copyOf(upgrades);
    }

    /** Returns the newest supported format, which is the one that skep writes. */
    public int version() {
        return upgrades.size() + 1;
    }

    /** Serializes a record as the bytes of a file. */
    public byte[] write(Object record, StoredJson form) {
        JsonNode body = form.tree(record);
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.put("format_version", version());
        document.put("checksum", checksum(version(), form.text(body)));
        document.set(content, body);
        return (form.readable(document) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the checksum that {@link #write} stores for a record. */
    public String checksum(Object record, StoredJson form) {
        return checksum(version(), form.text(record));
    }

    /**
     * Parses a file of any supported format.
     *
     * @throws UserError naming the file, if it is damaged or has a newer format
     */
    public <T> T read(byte[] bytes, String file, Class<T> type, StoredJson form) {
        if (bytes.length == 0) {
            throw damaged(file, "it is empty");
        }
        JsonNode document = parsed(bytes, file, form);
        int format = format(document, file);
        JsonNode body = document.path(content);
        if (!document.path("checksum").asString("").equals(checksum(format, form.text(body))) || document.size() != 3) {
            throw damaged(file, "its checksum does not match its content");
        }
        try {
            FormatMigration.toNewest(body, format, upgrades);
            return form.read(body, type);
        } catch (JacksonException wrong) {
            throw new UserError(
                    "Cannot read " + file + ": " + wrong.getOriginalMessage()
                            + ". Was it written by another version of skep?",
                    wrong);
        }
    }

    private int format(JsonNode document, String file) {
        JsonNode format = document.path("format_version");
        if (!format.isIntegralNumber() || !format.canConvertToInt() || format.intValue() < 1) {
            throw damaged(file, "it has no format_version");
        } else if (format.intValue() > version()) {
            throw new NewerFormatException(file + " was written by a newer skep (format " + format.intValue() + "; this version supports " + version() + "). Nothing was changed. Upgrade skep.");
        }
        return format.intValue();
    }

    private JsonNode parsed(byte[] bytes, String file, StoredJson form) {
        try {
            return form.parse(new String(bytes, StandardCharsets.UTF_8));
        } catch (JacksonException torn) {
            throw damaged(file, "it is truncated or is not valid JSON");
        }
    }

    private UserError damaged(String file, String why) {
        return new UserError(file + " is damaged: " + why + ". " + remedy);
    }

    private String checksum(int format, String body) {
        String summed = format > 1 ? "{\"format_version\":" + format + ",\"" + content + "\":" + body + "}" : body;
        return "sha256:" + Sha256.hex(summed.getBytes(StandardCharsets.UTF_8));
    }
}
