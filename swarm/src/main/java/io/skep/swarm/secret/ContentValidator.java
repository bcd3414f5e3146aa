package io.skep.swarm.secret;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Base64;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Validates the rules of the {@code secret} and {@code config} blocks that their schemas cannot express. */
record ContentValidator(ContentKind kind) implements Consumer<EvaluatedBlock> {

    @Override
    public void accept(EvaluatedBlock block) {
        Entries body = block.body();
        long sources = Stream.of("value", "base64", "driver", ContentSchema.UNKNOWN)
                .filter(name -> body.entries().containsKey(name)
                        && !body.get(name).equals(Entries.NONE)
                        && !body.get(name).equals(Values.bool(false))
                        && !(body.get(name) instanceof Value.Nothing))
                .count();
        if (sources != 1) {
            String alternatives =
                    kind == ContentKind.SECRET ? "value, base64, driver and unknown = true" : "value and base64";
            reportError(block, "must set exactly one of " + alternatives + ".");
        }
        if (kind == ContentKind.SECRET) {
            Stream.of("value", "base64")
                    .filter(name -> body.get(name) instanceof Value.Text)
                    .forEach(name -> reportError(
                            block,
                            "would appear in plain text in every plan and state. Set " + name
                                    + " from a sensitive variable, or use sensitive(file(\"...\"))."));
        }
        if (body.get("base64") instanceof Value.Text(String text) && !isBase64(text)) {
            reportError(block, "has a base64 attribute that is not valid base64.");
        }
    }

    private static boolean isBase64(String text) {
        try {
            return Base64.getDecoder().decode(text.strip()).length > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void reportError(EvaluatedBlock block, String detail) {
        block.diagnostics()
                .error(
                        "Invalid " + kind.keyword(),
                        block.address() + " " + detail,
                        block.sourceRanges().getOrDefault("value", block.range()));
    }
}
