package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.NULLABLE;
import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The functions {@code format} and {@code formatlist}. */
final class FormatFunctions {

    static final List<Function> ALL = List.of(
            Function.named("format")
                    .param(TEXT, "format")
                    .varargs(NULLABLE, "args")
                    .implementedBy(args -> new Text(
                            FormatString.format(args.text(0), args.values().subList(1, args.count())))),
            Function.named("formatlist")
                    .param(TEXT, "format")
                    .varargs(NULLABLE, "args")
                    .implementedBy(FormatFunctions::formatList));

    private FormatFunctions() {}

    /**
     * Formats once per element of the list arguments, which must have the same length. Other arguments are repeated.
     */
    private static Value formatList(FunctionArguments args) {
        List<Value> values = args.values().subList(1, args.count());
        List<Optional<List<Value>>> lists =
                values.stream().map(Conversions::toList).toList();
        List<Integer> sizes = lists.stream()
                .flatMap(Optional::stream)
                .map(List::size)
                .distinct()
                .toList();
        if (sizes.size() > 1) {
            throw args.callFailure("all lists must have the same length, but their lengths are " + sizes + ".");
        }
        int rowCount = sizes.isEmpty() ? 1 : sizes.getFirst();
        List<Value> texts = new ArrayList<>();
        long length = 0;
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            List<Value> row = new ArrayList<>();
            for (int index = 0; index < values.size(); index++) {
                row.add(lists.get(index).isPresent() ? lists.get(index).get().get(rowIndex) : values.get(index));
            }
            String text = FormatString.format(args.text(0), row);
            length += text.length();
            ValueLimits.checkStringLength(length);
            texts.add(new Text(text));
        }
        return new Items(texts);
    }
}
