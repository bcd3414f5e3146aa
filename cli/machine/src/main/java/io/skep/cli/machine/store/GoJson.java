package io.skep.cli.machine.store;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads JSON, and writes it exactly as Go's encoding/json does, because scripts compare the output: {@code < > &} are
 * escaped and each level is indented by four spaces. Values are maps, lists, strings, numbers, booleans and null.
 */
public final class GoJson {
    private static final ObjectWriter COMPACT = JsonMapper.shared().writer().with(new GoEscapes());
    private static final DefaultIndenter INDENT = new DefaultIndenter("    ", "\n");
    private static final Separators SEPARATORS = Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
            .withObjectEmptySeparator("")
            .withArrayEmptySeparator("");
    private static final ObjectWriter PRETTY = COMPACT.with(
            new DefaultPrettyPrinter(SEPARATORS).withObjectIndenter(INDENT).withArrayIndenter(INDENT));

    private GoJson() {}

    /**
     * Parses a JSON object and preserves the order of its keys. Throws Jackson's exception if the text is not a JSON
     * object.
     */
    public static Map<String, @Nullable Object> parseObject(String text) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        Map<?, ?> parsed = JsonMapper.shared().readValue(text, Map.class);
        parsed.forEach((name, value) -> fields.put(String.valueOf(name), value));
        return fields;
    }

    /** Writes the value on one line with sorted keys, as Go writes a map. */
    public static String compact(@Nullable Object value) {
        return COMPACT.with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).writeValueAsString(value);
    }

    /** Writes the value indented, with sorted keys. */
    public static String prettySorted(@Nullable Object value) {
        return PRETTY.with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).writeValueAsString(value);
    }

    /** Writes the value indented, with keys in their existing order. */
    public static String pretty(@Nullable Object value) {
        return PRETTY.writeValueAsString(value);
    }

    /** Go writes these characters by their code, in lowercase hexadecimal. */
    private static final class GoEscapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            Arrays.setAll(codes, character -> isWrittenByCode(character) ? ESCAPE_CUSTOM : codes[character]);
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return isWrittenByCode(character) ? new SerializedString("\\u%04x".formatted(character)) : null;
        }

        private static boolean isWrittenByCode(int character) {
            return character < ' ' ? "\n\r\t".indexOf(character) < 0 : "<>&\u2028\u2029".indexOf(character) >= 0;
        }
    }
}
