package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.model.Resource;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.schema.DurationSyntax;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Reads {@code skep { expires_after = "8h" }}. */
public final class ExpiryReader {

    private ExpiryReader() {}

    /** Returns the resource that records the expiry, or empty if the attribute is unset, null or invalid. */
    public static Optional<Resource> read(List<Block> skepBlocks, EvaluationState evaluation, Scope scope) {
        return skepBlocks.stream()
                .flatMap(block -> block.body().attribute(Expiry.EXPIRES_AFTER).stream())
                .findFirst()
                .flatMap(attribute -> evaluation
                        .evaluate(attribute.expression(), scope)
                        // `skep validate` leaves unset variables unknown.
                        .filter(value -> !(value instanceof Value.Nothing || value instanceof Value.Later))
                        .flatMap(value -> toResource(attribute, value, evaluation)));
    }

    private static Optional<Resource> toResource(AttributeSyntax attribute, Value value, EvaluationState evaluation) {
        Optional<String> lifetime = value instanceof Value.Text(String text)
                ? DurationSyntax.canonical(text)
                        .filter(_ -> DurationSyntax.nanoseconds(text).orElse(0L) > 0)
                : Optional.empty();
        if (lifetime.isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Invalid attribute",
                    "\"expires_after\" must be a positive duration such as \"45m\" or \"8h\". Write three days as \"72h\".",
                    attribute.expression().range()));
        }
        return lifetime.map(text -> new Resource(
                Expiry.ADDRESS,
                Entries.NONE.with(Expiry.EXPIRES_AFTER, Values.text(text)),
                new TreeSet<>(),
                attribute.nameRange().toString()));
    }
}
