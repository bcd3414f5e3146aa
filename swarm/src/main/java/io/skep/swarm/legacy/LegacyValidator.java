package io.skep.swarm.legacy;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/** Validates the rules of a {@code legacy_swarm} block that its schema cannot express. */
public final class LegacyValidator {

    private LegacyValidator() {}

    /**
     * Reports the block's errors to the host's diagnostics.
     *
     * @param host the host block
     * @param block the {@code legacy_swarm} block nested in it
     */
    public static void validate(EvaluatedBlock host, Entries block) {
        boolean agentOnly = Values.textOf(block, LegacySpec.ROLE)
                .filter(LegacyRole.AGENT.keyword()::equals)
                .isPresent();
        if (agentOnly && !Values.boolOf(block, LegacySpec.AGENT).orElse(true)) {
            reportError(
                    host,
                    LegacySpec.AGENT,
                    "Conflicting legacy swarm settings",
                    "has role = \"agent\" but also agent = false.",
                    "Remove agent = false, or remove the whole block.");
        }
        for (String name : List.of(LegacySpec.OPTIONS, LegacySpec.JOIN_OPTIONS)) {
            Values.textsOf(block, name).stream()
                    .filter(option -> option.startsWith("-") || option.isBlank() || option.contains(" "))
                    .forEach(option -> reportError(
                            host,
                            name,
                            "Invalid legacy swarm flag",
                            "has the invalid flag \"" + option + "\" in " + name + ".",
                            "Write a flag without its dashes, and its value after an equals sign: \"heartbeat=30s\"."));
        }
    }

    private static void reportError(EvaluatedBlock host, String name, String summary, String detail, String hint) {
        SourceRange blockLocation = host.sourceRanges().getOrDefault(LegacyType.KIND, host.range());
        SourceRange location = host.sourceRanges().getOrDefault(LegacyType.KIND + "." + name, blockLocation);
        host.diagnostics()
                .add(Diagnostic.error(summary, host.address() + " " + detail, location)
                        .withHint(hint));
    }
}
