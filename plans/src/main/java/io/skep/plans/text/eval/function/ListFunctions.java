package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.ANY;
import static io.skep.plans.text.eval.function.ParameterType.INTEGER;
import static io.skep.plans.text.eval.function.ParameterType.LIST;
import static io.skep.plans.text.eval.function.ParameterType.NUMBER;

import io.skep.plans.hcl.codec.Graphemes;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Unification;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Functions that operate on lists. */
final class ListFunctions {

    private static final int MAX_RANGE_LENGTH = 1024;

    static final List<Function> ALL = List.of(
            Function.named("length").param(ANY, "value").structural().implementedBy(ListFunctions::length),
            Function.named("concat").varargs(LIST, "seqs").structural().implementedBy(ListFunctions::concat),
            Function.named("contains")
                    .param(LIST, "list")
                    .param(ANY, "value")
                    .allowsUnknownFrom(1)
                    .implementedBy(ListFunctions::contains),
            Function.named("index")
                    .param(LIST, "list")
                    .param(ANY, "value")
                    .allowsUnknownElements()
                    .implementedBy(ListFunctions::indexOf),
            Function.named("distinct").param(LIST, "list").implementedBy(ListFunctions::distinct),
            Function.named("flatten")
                    .param(LIST, "list")
                    .structuralUnless(values -> values.stream().anyMatch(ListFunctions::containsOpaqueList))
                    .implementedBy(args -> flatten(args.list(0))),
            Function.named("reverse")
                    .param(LIST, "list")
                    .structural()
                    .implementedBy(args -> new Items(args.list(0).reversed())),
            Function.named("sort").param(LIST, "list").allowsUnknownElements().implementedBy(ListFunctions::sort),
            Function.named("element")
                    .param(LIST, "list")
                    .param(INTEGER, "index")
                    .structural()
                    .implementedBy(ListFunctions::element),
            Function.named("slice")
                    .param(LIST, "list")
                    .param(INTEGER, "start_index")
                    .param(INTEGER, "end_index")
                    .structural()
                    .implementedBy(ListFunctions::slice),
            Function.named("chunklist")
                    .param(LIST, "list")
                    .param(INTEGER, "size")
                    .structural()
                    .implementedBy(ListFunctions::chunkList),
            Function.named("compact").param(LIST, "list").implementedBy(ListFunctions::compact),
            Function.named("one").param(LIST, "list").structural().implementedBy(ListFunctions::one),
            Function.named("sum").param(LIST, "list").implementedBy(ListFunctions::sum),
            Function.named("matchkeys")
                    .param(LIST, "values")
                    .param(LIST, "keys")
                    .param(LIST, "searchset")
                    .implementedBy(ListFunctions::matchKeys),
            Function.named("range")
                    .param(NUMBER, "first")
                    .optionalParam(NUMBER, "limit")
                    .optionalParam(NUMBER, "step")
                    .implementedBy(ListFunctions::range));

    private ListFunctions() {}

    private static Value length(FunctionArguments args) {
        return switch (args.get(0)) {
            case Text(String text) -> Values.number(Graphemes.split(text).size());
            case Items(var items) -> Values.number(items.size());
            case Value.Unique(var members) -> Values.number(members.size());
            case Entries(var entries) -> Values.number(entries.size());
            case Numeric _, Bool _, Value.Nothing _, Value.Later _, Value.Secret _, Value.Masked _ ->
                throw OperandException.invalidArgument(
                        0,
                        "The argument \"value\" must be a list, a set, an object or a string, but it is "
                                + ValuePrinter.describeType(args.get(0)) + ".");
        };
    }

    private static Value concat(FunctionArguments args) {
        if (args.count() == 0) {
            throw args.callFailure("at least one list is required.");
        }
        List<Value> result = new ArrayList<>();
        for (int index = 0; index < args.count(); index++) {
            result.addAll(args.list(index));
            ValueLimits.checkElementCount(result.size());
        }
        return new Items(result);
    }

    private static Value distinct(FunctionArguments args) {
        List<Value> unified = Unification.unify(args.list(0)).orElse(args.list(0));
        return new Items(List.copyOf(new LinkedHashSet<>(unified)));
    }

    private static Value contains(FunctionArguments args) {
        Value sought = args.get(1);
        if (!OpaqueValues.containsUnknown(sought) && args.list(0).contains(sought)) {
            return new Bool(true);
        }
        return args.list(0).stream().allMatch(item -> Outline.differ(item, sought))
                ? new Bool(false)
                : ResultTypes.of("contains").unknown();
    }

    private static Value indexOf(FunctionArguments args) {
        List<Value> list = args.list(0);
        for (int position = 0; position < list.size(); position++) {
            if (!Outline.differ(list.get(position), args.get(1))) {
                return OpaqueValues.containsUnknown(list.get(position)) || OpaqueValues.containsUnknown(args.get(1))
                        ? ResultTypes.of("index").unknown()
                        : Values.number(position);
            }
        }
        throw args.callFailure("the list does not contain the value.");
    }

    private static Value sort(FunctionArguments args) {
        return OpaqueValues.containsUnknown(args.get(0))
                ? OpaqueValues.mapElements(
                        args.get(0), _ -> Outline.like(new Text("")).unknown())
                : Values.texts(args.strings(0).stream().sorted().toList());
    }

    /** Returns whether flattening would have to inspect an unknown or sensitive value. */
    private static boolean containsOpaqueList(Value value) {
        return Conversions.toList(value)
                .map(items -> items.stream().anyMatch(ListFunctions::containsOpaqueList))
                .orElse(!(value instanceof Entries)
                        && Function.containsOpaque(value)
                        && !Function.isUnknownSingle(value));
    }

    private static Items flatten(List<Value> items) {
        List<Value> result = new ArrayList<>();
        for (Value item : items) {
            ValueLimits.checkElementCount(result.size());
            Conversions.toList(item)
                    .ifPresentOrElse(inner -> result.addAll(flatten(inner).items()), () -> result.add(item));
        }
        return new Items(result);
    }

    /** Returns the element at an index, wrapping around at both ends of the list. */
    private static Value element(FunctionArguments args) {
        List<Value> list = args.list(0);
        if (list.isEmpty()) {
            throw OperandException.invalidArgument(0, "The list must not be empty.");
        }
        return list.get(Math.floorMod(args.integer(1), list.size()));
    }

    private static Value slice(FunctionArguments args) {
        List<Value> list = args.list(0);
        int start = args.integer(1);
        int end = args.integer(2);
        if (start < 0 || start > end) {
            throw OperandException.invalidArgument(
                    1, "The start index must not be negative or greater than the end index.");
        }
        if (end > list.size()) {
            throw OperandException.invalidArgument(
                    2, "The end index must not be greater than the length of the list, which is " + list.size() + ".");
        }
        return new Items(list.subList(start, end));
    }

    private static Value chunkList(FunctionArguments args) {
        int size = args.integer(1);
        if (size < 0) {
            throw OperandException.invalidArgument(1, "The size must not be negative.");
        }
        List<Value> list = args.list(0);
        if (size == 0) {
            return new Items(list.isEmpty() ? List.of() : List.of(new Items(list)));
        }
        List<Value> chunks = new ArrayList<>();
        for (long start = 0; start < list.size(); start += size) {
            chunks.add(new Items(list.subList((int) start, (int) Math.min(list.size(), start + size))));
        }
        return new Items(chunks);
    }

    private static Value compact(FunctionArguments args) {
        return new Items(args.list(0).stream()
                .filter(item -> !(item instanceof Value.Nothing))
                .map(item -> Conversions.toText(item)
                        .orElseThrow(() -> OperandException.invalidArgument(0, "The elements must be strings.")))
                .filter(text -> !text.text().isEmpty())
                .map(Value.class::cast)
                .toList());
    }

    private static Value one(FunctionArguments args) {
        List<Value> list = args.list(0);
        if (list.size() > 1) {
            throw OperandException.invalidArgument(0, "The argument must be a list or set with at most one element.");
        }
        return list.isEmpty() ? Value.NOTHING : list.getFirst();
    }

    /** Returns the values whose key, at the same index in the list of keys, is in the search set. */
    private static Value matchKeys(FunctionArguments args) {
        List<Value> values = args.list(0);
        if (values.size() != args.list(1).size()) {
            throw args.callFailure(
                    "there are " + values.size() + " values and " + args.list(1).size() + " keys.");
        }
        List<Value> keysAndSearchSet = new ArrayList<>(args.list(1));
        keysAndSearchSet.addAll(args.list(2));
        List<Value> unified = Unification.unify(keysAndSearchSet)
                .orElseThrow(() -> OperandException.invalidArgument(
                        2, "The search set must have the same element type as the keys."));
        Set<Value> searchSet = Set.copyOf(unified.subList(values.size(), unified.size()));
        List<Value> matches = new ArrayList<>();
        for (int index = 0; index < values.size(); index++) {
            if (searchSet.contains(unified.get(index))) {
                matches.add(values.get(index));
            }
        }
        return new Items(matches);
    }

    private static Value sum(FunctionArguments args) {
        if (args.list(0).isEmpty()) {
            throw OperandException.invalidArgument(0, "Cannot sum an empty list.");
        }
        BigDecimal sum = BigDecimal.ZERO;
        for (Value item : args.list(0)) {
            sum = sum.add(Conversions.toNumber(item)
                    .orElseThrow(() -> OperandException.invalidArgument(0, "The elements must be numbers."))
                    .number());
        }
        if (!Conversions.isWithinLimit(sum)) {
            throw args.callFailure("the sum has more than " + Conversions.MAX_DIGITS + " digits.");
        }
        return new Numeric(sum);
    }

    private static Value range(FunctionArguments args) {
        BigDecimal first = args.count() == 1 ? BigDecimal.ZERO : args.number(0);
        BigDecimal limit = args.count() == 1 ? args.number(0) : args.number(1);
        boolean descending = limit.compareTo(first) < 0;
        BigDecimal step = args.count() == 3 ? args.number(2) : descending ? BigDecimal.ONE.negate() : BigDecimal.ONE;
        if (step.signum() == 0 || (descending != (step.signum() < 0) && limit.compareTo(first) != 0)) {
            throw OperandException.invalidArgument(
                    2, "The step must be nonzero and move from the first number toward the limit.");
        }
        List<Value> numbers = new ArrayList<>();
        for (BigDecimal current = first;
                descending ? current.compareTo(limit) > 0 : current.compareTo(limit) < 0;
                current = current.add(step)) {
            numbers.add(new Numeric(current));
            if (numbers.size() > MAX_RANGE_LENGTH) {
                throw args.callFailure("the range has more than " + MAX_RANGE_LENGTH + " elements.");
            }
        }
        return new Items(numbers);
    }
}
