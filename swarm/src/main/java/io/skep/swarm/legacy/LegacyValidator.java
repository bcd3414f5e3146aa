package io.skep.swarm.legacy;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/** What is wrong with a block {@code legacy_swarm} beyond its schema. */
public final class LegacyValidator {

    private LegacyValidator() {}

    /**
     * Tells the item's problems.
     *
     * @param item the host
     * @param block the block in it
     */
    public static void of(EvaluatedBlock item, Entries block) {
        boolean agentOnly = Values.textOf(block, LegacySchema.ROLE)
                .filter(LegacyRole.AGENT.word()::equals)
                .isPresent();
        if (agentOnly && !Values.boolOf(block, LegacySchema.AGENT).orElse(true)) {
            error(
                    item,
                    LegacySchema.AGENT,
                    "An agent that is none",
                    "has the role agent and is to be no agent.",
                    "Take agent = false out, or the whole block.");
        }
        for (String name : List.of(LegacySchema.OPTIONS, LegacySchema.JOIN_OPTIONS)) {
            Values.textsOf(block, name).stream()
                    .filter(option -> option.startsWith("-") || option.isBlank() || option.contains(" "))
                    .forEach(option -> error(
                            item,
                            name,
                            "Wrong flag of a legacy swarm",
                            "has \"" + option + "\" among its " + name + ".",
                            "Write a flag without its dashes, and its value after an equals sign: \"heartbeat=30s\"."));
        }
    }

    private static void error(EvaluatedBlock item, String name, String summary, String detail, String hint) {
        SourceRange block = item.written().getOrDefault(LegacyType.KIND, item.place());
        SourceRange place = item.written().getOrDefault(LegacyType.KIND + "." + name, block);
        item.problems()
                .add(Diagnostic.error(summary, item.address() + " " + detail, place)
                        .withHint(hint));
    }
}
