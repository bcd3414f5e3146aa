package io.skep.cli.rehearsal;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.CloudId;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Replaces the references to providers' resources and data sources, and to hosts' cloud IDs, which the copy does not have. A value that the real plan knows
 * is kept, and one that is known only after apply is made up.
 */
record ProviderStandIns(ValueResolver resolver) {
    /** Returns a value of the topology without such references, given the same value in the real plan. */
    Value replace(Value configured, Value planned) {
        if (OpaqueValues.origins(List.of(configured)).stream().noneMatch(ProviderStandIns::isMissingFromCopy)) {
            return configured;
        }
        return switch (configured) {
            case Entries entries ->
                Parts.mapEntries(entries, (key, inner) -> replace(inner, ValueSchema.part(planned, key)));
            case Value.Items(var items) ->
                Parts.mapItems(
                        items, (index, element) -> replace(element, ValueSchema.part(planned, String.valueOf(index))));
            case Value.Secret(Value inner, Value.Source source) ->
                new Value.Secret(Values.revealed(replace(inner, Values.revealed(planned))), source);
            case Value.Later later when OpaqueValues.containsUnknown(planned) -> madeUp(later);
            default -> planned;
        };
    }

    private static boolean isMissingFromCopy(Value.Origin origin) {
        Address resource = Address.parse(origin.resource());
        return Kinds.isFromProvider(resource.kind())
                || (resource.is(Kinds.HOST) && CloudId.outputs().contains(origin.output()));
    }

    /** Evaluates the expression with the first type of stand-in that it accepts. */
    private Value madeUp(Value.Later later) {
        List<Function<Value.Origin, Value>> standIns = List.of(
                ProviderStandIns::text,
                _ -> Values.number(1),
                _ -> Values.bool(false),
                origin -> new Value.Items(List.of(text(origin))));
        return standIns.stream()
                .flatMap(standIn -> evaluate(later, standIn).stream())
                .findFirst()
                .orElseGet(() -> text(later.origins().first()));
    }

    private Optional<Value> evaluate(Value.Later later, Function<Value.Origin, Value> standIn) {
        try {
            return resolver.resolve(later.source(), standIn.andThen(Optional::of))
                    .filter(value -> !OpaqueValues.containsUnknown(value));
        } catch (UserError _) {
            return Optional.empty(); // The expression needs another type.
        }
    }

    /** Sixteen letters and digits are a valid name, and valid base64 too. */
    private static Value text(Value.Origin origin) {
        return Values.text("standin"
                + Sha256.hex(origin.resource() + "." + origin.output()).substring(0, 9));
    }
}
