package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.LIST;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Unification;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Functions that operate on sets. Only sets of strings have their own value type. Other sets are lists without
 * duplicates: numbers and booleans are sorted, and other elements keep their order.
 */
final class SetFunctions {

    static final List<Function> ALL = List.of(
            Function.named("setunion")
                    .param(LIST, "first")
                    .varargs(LIST, "others")
                    .implementedBy(args -> combine(args, Set::addAll)),
            Function.named("setintersection")
                    .param(LIST, "first")
                    .varargs(LIST, "others")
                    .implementedBy(args -> combine(args, Set::retainAll)),
            Function.named("setsubtract")
                    .param(LIST, "a")
                    .param(LIST, "b")
                    .implementedBy(args -> combine(args, Set::removeAll)),
            Function.named("setproduct").varargs(LIST, "sets").structural().implementedBy(SetFunctions::product));

    private SetFunctions() {}

    private static Value combine(FunctionArguments args, BiConsumer<Set<Value>, List<Value>> operation) {
        List<Value> all = new ArrayList<>();
        for (int index = 0; index < args.count(); index++) {
            all.addAll(args.list(index));
        }
        List<Value> unified = unify(all);
        int from = args.list(0).size();
        Set<Value> result = new LinkedHashSet<>(unified.subList(0, from));
        for (int index = 1; index < args.count(); index++) {
            int to = from + args.list(index).size();
            operation.accept(result, unified.subList(from, to));
            from = to;
        }
        return toSet(List.copyOf(result));
    }

    /** Converts the elements to a set. */
    static Value toSet(List<Value> items) {
        List<Value> unified = unify(items);
        if (unified.stream().allMatch(Text.class::isInstance)) {
            TreeSet<String> members = new TreeSet<>();
            unified.stream().map(Text.class::cast).forEach(text -> members.add(text.text()));
            return new Unique(members);
        }
        List<Value> distinct = new ArrayList<>(new LinkedHashSet<>(unified));
        if (distinct.stream().allMatch(Numeric.class::isInstance)) {
            distinct.sort(Comparator.comparing(item -> ((Numeric) item).number()));
        } else if (distinct.stream().allMatch(Bool.class::isInstance)) {
            distinct.sort(Comparator.comparing(item -> ((Bool) item).truth()));
        }
        return new Items(distinct);
    }

    private static List<Value> unify(List<Value> items) {
        return Unification.unify(items)
                .orElseThrow(
                        () -> OperandException.invalidArgument(0, "All elements of a set must have the same type."));
    }

    private static Value product(FunctionArguments args) {
        if (args.count() < 2) {
            throw args.callFailure("at least two sets are required.");
        }
        List<List<Value>> rows = List.of(List.of());
        for (int index = 0; index < args.count(); index++) {
            ValueLimits.checkElementCount((long) rows.size() * args.list(index).size());
            List<List<Value>> extendedRows = new ArrayList<>();
            for (List<Value> row : rows) {
                for (Value item : args.list(index)) {
                    List<Value> extendedRow = new ArrayList<>(row);
                    extendedRow.add(item);
                    extendedRows.add(extendedRow);
                }
            }
            rows = extendedRows;
        }
        return new Items(rows.stream().<Value>map(Items::new).toList());
    }
}
