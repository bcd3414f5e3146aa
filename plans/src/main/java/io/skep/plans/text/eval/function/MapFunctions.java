package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.LIST;
import static io.skep.plans.text.eval.function.ParameterType.MAP;
import static io.skep.plans.text.eval.function.ParameterType.NULLABLE;
import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Functions that operate on objects and maps. */
final class MapFunctions {

    static final List<Function> ALL = List.of(
            Function.named("keys")
                    .param(MAP, "inputMap")
                    .structural()
                    .implementedBy(args -> Values.texts(List.copyOf(args.map(0).keySet()))),
            Function.named("values")
                    .param(MAP, "mapping")
                    .structural()
                    .implementedBy(args -> new Items(List.copyOf(args.map(0).values()))),
            Function.named("lookup")
                    .param(MAP, "inputMap")
                    .param(TEXT, "key")
                    .optionalParam(NULLABLE, "default")
                    .allowsUnknownFrom(2)
                    .structural()
                    .implementedBy(MapFunctions::lookup),
            Function.named("merge").varargs(NULLABLE, "maps").structural().implementedBy(MapFunctions::merge),
            Function.named("transpose").param(MAP, "values").implementedBy(MapFunctions::transpose),
            Function.named("zipmap")
                    .param(LIST, "keys")
                    .param(LIST, "values")
                    .structuralUnless(values -> !values.isEmpty() && Function.containsOpaque(values.getFirst()))
                    .implementedBy(MapFunctions::zipMap));

    private MapFunctions() {}

    private static Value lookup(FunctionArguments args) {
        String key = args.text(1);
        Value found = args.map(0).get(key);
        if (found != null) {
            return found;
        }
        if (args.count() == 3) {
            return args.get(2);
        }
        throw OperandException.invalidArgument(
                        1, "This object has no element " + ValuePrinter.quote(key) + ", and no default was given.")
                .withHint(NameSuggester.hint(key, args.map(0).keySet()).orElse(null));
    }

    private static Value merge(FunctionArguments args) {
        Entries merged = Entries.NONE;
        for (int index = 0; index < args.count(); index++) {
            merged = switch (args.get(index)) {
                case Entries entries -> merged.overlaidWith(entries);
                case Value.Nothing _ -> merged;
                case Value other ->
                    throw OperandException.invalidArgument(
                            index,
                            "The argument \"maps\" must be an object, but it is " + ValuePrinter.describeType(other)
                                    + ".");
            };
            ValueLimits.checkElementCount(merged.entries().size());
        }
        return merged;
    }

    /** Maps each string in the lists to the keys whose lists contain it. */
    private static Value transpose(FunctionArguments args) {
        TreeMap<String, List<Value>> transposed = new TreeMap<>();
        args.map(0).forEach((key, list) -> {
            List<Value> items = Conversions.toList(list)
                    .orElseThrow(() -> OperandException.invalidArgument(0, "The elements must be lists of strings."));
            for (Value item : items) {
                String text = Conversions.toText(item)
                        .orElseThrow(
                                () -> OperandException.invalidArgument(0, "The elements must be lists of strings."))
                        .text();
                transposed.computeIfAbsent(text, _ -> new ArrayList<>()).add(new Value.Text(key));
            }
        });
        return Parts.toEntries(transposed, Items::new);
    }

    private static Value zipMap(FunctionArguments args) {
        List<String> keys = new ArrayList<>(args.strings(0));
        List<Value> values = args.list(1);
        if (keys.size() != values.size()) {
            throw args.callFailure("there are " + keys.size() + " keys and " + values.size() + " values.");
        }
        return Parts.zip(keys, values);
    }
}
