package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.EvaluationStatus;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.Unresolved;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Evaluates the {@code for_each} and {@code count} meta-arguments, which determine the instances of a block and their
 * keys.
 */
final class Repetition {

    static final String ENABLED = "enabled";

    private static final int MAX_COUNT = 10_000;

    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    private final EvaluationState evaluation;

    Repetition(EvaluationState evaluation) {
        this.evaluation = evaluation;
    }

    /** How a block is repeated. */
    enum RepetitionKind {
        SINGLE,
        COUNTED,
        KEYED;

        /** Returns the value of a reference to a block, given those of its instances in order and by key. */
        Value collect(List<Value> inOrder, SortedMap<String, Value> byKey) {
            return switch (this) {
                case SINGLE -> inOrder.isEmpty() ? Value.NOTHING : inOrder.getFirst();
                case COUNTED -> new Value.Items(inOrder);
                case KEYED -> new Entries(byKey);
            };
        }
    }

    /**
     * One instance to evaluate: its address, its scope, and the dependencies of the {@code for_each} or {@code count}
     * expression.
     */
    record Iteration(Address address, Scope scope, SortedSet<Address> dependencies) {}

    RepetitionKind kind(Block block) {
        if (block.body().attribute("for_each").isPresent()) {
            return RepetitionKind.KEYED;
        }
        return block.body().attribute("count").isPresent() ? RepetitionKind.COUNTED : RepetitionKind.SINGLE;
    }

    /**
     * Returns one iteration for each instance. Reports an error and returns empty if the instances cannot be
     * determined.
     */
    Optional<List<Iteration>> expand(Block block, Address address, Scope scope) {
        if (evaluation.addInstances(0) > Topology.MAX_INSTANCES) {
            return Optional.empty();
        }
        return iterations(block, address, scope)
                .flatMap(all -> evaluation.addInstances(all.size()) <= Topology.MAX_INSTANCES
                        ? Optional.of(all)
                        : reportError(
                                "Too many instances",
                                "With " + address + ", the topology has more than " + Topology.MAX_INSTANCES
                                        + " instances of blocks and modules. Each instance of a module repeats all of its blocks. Lower count or for_each, or split the topology.",
                                block.header()));
    }

    private Optional<List<Iteration>> iterations(Block block, Address address, Scope scope) {
        Optional<AttributeSyntax> forEach = block.body().attribute("for_each");
        Optional<AttributeSyntax> count = block.body().attribute("count");
        if (forEach.isPresent() && count.isPresent()) {
            return reportError(
                    "Both for_each and count",
                    "A block may set either \"for_each\" or \"count\", but not both.",
                    count.get().nameRange());
        }

        Optional<AttributeSyntax> enabled = block.body().blocks(LifecycleReader.BLOCK_TYPE).stream()
                .flatMap(lifecycle -> lifecycle.body().attribute(ENABLED).stream())
                .findFirst();
        if (enabled.isPresent() && (forEach.isPresent() || count.isPresent())) {
            return reportError(
                    "Both enabled and count or for_each",
                    "A block with \"count\" or \"for_each\" cannot set \"enabled\".",
                    enabled.get().nameRange());
        }
        AttributeSyntax metaArgument = forEach.or(() -> count).or(() -> enabled).orElse(null);
        if (metaArgument == null) {
            return Optional.of(List.of(new Iteration(address, scope, new TreeSet<>())));
        }
        Lazy<Value> value = new Lazy<>(
                address + "." + metaArgument.name(),
                metaArgument.range(),
                evaluation,
                () -> evaluation.evaluateKnown(metaArgument.expression(), scope));
        SourceRange range = metaArgument.expression().range();
        return value.find()
                // Terraform allows this, so published modules test a password for null.
                .map(evaluated ->
                        forEach.isEmpty() && range.isInTerraformFile() ? OpaqueValues.reveal(evaluated) : evaluated)
                .filter(evaluated -> checkKnownAndNotSensitive(evaluated, metaArgument.name(), range))
                .flatMap(evaluated -> forEach.isPresent()
                        ? expandForEach(evaluated, address, scope, range, value.dependencies())
                        : count.isPresent()
                                ? expandCount(evaluated, address, scope, range, value.dependencies())
                                : expandEnabled(evaluated, new Iteration(address, scope, value.dependencies()), range));
    }

    private Optional<List<Iteration>> expandEnabled(Value value, Iteration only, SourceRange range) {
        return Conversions.toBool(value)
                .map(flag -> flag.truth() ? List.of(only) : List.<Iteration>of())
                .or(() -> reportError("Invalid attribute", "\"enabled\" must be true or false.", range));
    }

    private boolean checkKnownAndNotSensitive(Value value, String name, SourceRange range) {
        if (OpaqueValues.isUnknown(value)) {
            EvaluationStatus.Awaits awaited = EvaluationStatus.Awaits.of(List.of(value));
            evaluation.report(Diagnostic.error(
                            name + " known only after apply",
                            "The number of instances must be known at plan time, but this value depends on "
                                    + OpaqueValues.describeUnknown(value) + ".",
                            range)
                    .withHint("Use a value that the topology or the state holds, or apply those resources first.")
                    .with(awaited));
            if (!awaited.resources().isEmpty()) {
                throw new Unresolved();
            }
            return false;
        }
        if (value instanceof Secret) {
            reportError(
                    "Sensitive value in " + name,
                    "A sensitive value cannot determine the instances of a block, because their keys are displayed.",
                    range);
            return false;
        }
        return true;
    }

    private Optional<List<Iteration>> expandCount(
            Value value, Address address, Scope scope, SourceRange range, SortedSet<Address> dependencies) {
        long count = Conversions.toNumber(value)
                .map(number -> number.whole().orElse(-1))
                .orElse(-1L);
        if (count < 0 || count > MAX_COUNT) {
            return reportError(
                    "Invalid count",
                    "\"count\" must be a whole number from 0 to " + MAX_COUNT + ", but is "
                            + ValuePrinter.summarize(value) + ".",
                    range);
        }
        List<Iteration> iterations = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            Entries bindings = new Entries(new TreeMap<>(Map.of("index", Values.number(index))));
            Address instance = address.instance(index);
            iterations.add(new Iteration(instance, scope.withValues(Map.of("count", bindings)), dependencies));
        }
        return Optional.of(iterations);
    }

    private Optional<List<Iteration>> expandForEach(
            Value value, Address address, Scope scope, SourceRange range, SortedSet<Address> dependencies) {
        SortedMap<String, Value> elements = new TreeMap<>();
        switch (value) {
            case Entries(var entries) -> elements.putAll(entries);
            case Value.Unique(var members) -> members.forEach(member -> elements.put(member, Values.text(member)));
            case Value.Items(var items) when items.isEmpty() -> {}
            case Value.Text _,
                    Value.Numeric _,
                    Value.Bool _,
                    Value.Nothing _,
                    Value.Items _,
                    Value.Later _,
                    Secret _,
                    Value.Masked _ -> {
                String hint = value instanceof Value.Items ? " Convert it with toset(...)." : "";
                return reportError(
                        "Invalid for_each",
                        "\"for_each\" must be a map or a set of strings, but is " + ValuePrinter.describeType(value)
                                + "." + hint,
                        range);
            }
        }
        for (String key : elements.keySet()) {
            if (LINE_BREAK.matcher(key).find()) {
                return reportError(
                        "Invalid for_each",
                        "The key " + ValuePrinter.quote(key)
                                + " contains a line break. Keys are part of addresses and names."
                                + " If it comes from a file, remove the line break with trimspace(...).",
                        range);
            }
        }
        List<Iteration> iterations = new ArrayList<>();
        elements.forEach((key, element) -> {
            Entries bindings = new Entries(new TreeMap<>(Map.of("key", Values.text(key), "value", element)));
            Address instance = address.instance(key);
            iterations.add(new Iteration(instance, scope.withValues(Map.of("each", bindings)), dependencies));
        });
        return Optional.of(iterations);
    }

    private <T> Optional<T> reportError(String summary, String detail, SourceRange range) {
        evaluation.report(Diagnostic.error(summary, detail, range));
        return Optional.empty();
    }
}
