package io.skep.cli.view.brief;

import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import java.nio.charset.StandardCharsets;

/** Replaces the content of a new config with its size, unless it is short. A few files would fill the plan. */
final class ConfigSummary {
    private static final int MAX_LINES = 5;
    private static final int MAX_CHARACTERS = 400;

    private ConfigSummary() {}

    static NewBlock of(NewBlock block) {
        if (!block.address().is(Kinds.CONFIG)) {
            return block;
        }
        if (block.values().get("value") instanceof Value.Text(String text)
                && (text.lines().count() > MAX_LINES || text.length() > MAX_CHARACTERS)) {
            String size = Wording.bytes(text.getBytes(StandardCharsets.UTF_8).length);
            return block.summarizing("value", Wording.count(text.lines().count(), "line") + ", " + size);
        }
        if (block.values().get("base64") instanceof Value.Text(String encoded)) {
            long size = encoded.replace("=", "").length() * 3L / 4;
            return block.summarizing("base64", Wording.bytes(size) + " of binary data");
        }
        return block;
    }
}
