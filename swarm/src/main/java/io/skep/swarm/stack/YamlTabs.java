package io.skep.swarm.stack;

import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/** YAML allows tabs between tokens, but the parser rejects them. Replaces exactly those tabs, so values and positions stay. */
final class YamlTabs {

    /** Each replacement costs a pass over the text; this limits the characters parsed in all passes. */
    private static final int MAX_PARSED = 50_000_000;

    private YamlTabs() {}

    static String asSpaces(String text, LoadSettings settings) {
        StringBuilder result = new StringBuilder(text);
        for (long parsed = 0; parsed < MAX_PARSED && result.indexOf("\t") >= 0; parsed += text.length()) {
            int at = firstError(result.toString(), settings)
                    .map(mark -> text.offsetByCodePoints(0, mark.getIndex()))
                    .orElse(text.length());
            if (at == text.length() || result.charAt(at) != '\t' || isIndentation(text, at)) {
                break;
            }
            for (; at < text.length() && text.charAt(at) == '\t'; at++) {
                result.setCharAt(at, ' ');
            }
        }
        return result.toString();
    }

    private static Optional<Mark> firstError(String text, LoadSettings settings) {
        try {
            new Parse(settings).parseString(text).forEach(_ -> {});
            return Optional.empty();
        } catch (MarkedYamlEngineException invalid) {
            return invalid.getProblemMark();
        }
    }

    private static boolean isIndentation(String text, int at) {
        int end = text.indexOf('\n', at);
        String rest = text.substring(at, end < 0 ? text.length() : end).strip();
        return text.substring(text.lastIndexOf('\n', at) + 1, at).isBlank() && !rest.isEmpty() && !rest.startsWith("#");
    }
}
