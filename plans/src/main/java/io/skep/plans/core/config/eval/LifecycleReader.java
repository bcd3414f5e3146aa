package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.blocks.AddressReader;
import io.skep.plans.core.config.blocks.ConditionReader;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Lifecycle.Trigger;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads the {@code lifecycle} block of one block instance. */
final class LifecycleReader {

    static final String BLOCK_TYPE = "lifecycle";

    private static final String DESTROY = "destroy";
    private static final Set<String> ATTRIBUTES = Set.of(
            "prevent_destroy",
            "ignore_changes",
            "create_before_destroy",
            "replace_triggered_by",
            DESTROY,
            Repetition.ENABLED);
    private static final Set<String> BLOCKS = Set.of("precondition", "postcondition");

    private final EvaluationState evaluation;
    private final AddressReader addressReader;
    private final Function<Address, List<Address>> instances;
    private final BlockParts parts;

    /**
     * Creates a reader.
     *
     * @param instances maps a block's address without a key to its instances, or to an empty list if there is no such
     *     block
     */
    LifecycleReader(
            EvaluationState evaluation,
            AddressReader addressReader,
            Function<Address, List<Address>> instances,
            BlockParts parts) {
        this.parts = parts;
        this.evaluation = evaluation;
        this.addressReader = addressReader;
        this.instances = instances;
    }

    /** Evaluates the lifecycle of a block instance. Its expressions access the instance as {@code self}. */
    Lifecycle read(Block parent, BlockType type, Scope scope, Entries self) {
        List<Block> blocks = parent.body().blocks(BLOCK_TYPE);
        if (blocks.isEmpty()) {
            return Lifecycle.NONE;
        }
        blocks.stream()
                .skip(1)
                .forEach(duplicate -> evaluation.report(Diagnostic.error(
                        "Duplicate block",
                        parent.title() + " may have only one \"lifecycle\" block.",
                        duplicate.header())));
        Block block = blocks.getFirst();
        AllowedNames.check(block, ATTRIBUTES, BLOCKS, evaluation);
        block.body().attribute(DESTROY).ifPresent(attribute -> checkDestroy(attribute, type));
        Scope selfScope = scope.withValues(Map.of("self", self));
        Optional<Expression> ignored = block.body().attribute("ignore_changes").map(AttributeSyntax::expression);
        boolean ignoresAll = ignored.flatMap(LifecycleReader::keyword).equals(Optional.of("all"));
        ConditionReader conditions = new ConditionReader(evaluation);
        return new Lifecycle(
                readFlag(block, "prevent_destroy", selfScope),
                ignoresAll,
                ignoresAll ? List.of() : readIgnoredPaths(block, type, selfScope),
                readFlag(block, "create_before_destroy", selfScope) instanceof Value.Bool(boolean createFirst)
                        && createFirst,
                readTriggers(block, selfScope),
                conditions.readAll(block, "precondition", selfScope),
                conditions.readAll(block, "postcondition", selfScope),
                block.header().toString());
    }

    /**
     * Returns whether a block sets {@code destroy = false}. As in OpenTofu, the value must be a constant. So it also
     * applies to an instance that the block no longer declares, such as one whose key was removed from
     * {@code for_each}.
     */
    static boolean skipsDestroy(Block parent, BlockType type) {
        return Kinds.isProviderResource(type.kind())
                && parent.body().blocks(BLOCK_TYPE).stream()
                        .flatMap(block -> block.body().attribute(DESTROY).stream())
                        .anyMatch(attribute ->
                                attribute.expression() instanceof Literal.Bool literal && !literal.value());
    }

    private void checkDestroy(AttributeSyntax attribute, BlockType type) {
        if (!Kinds.isProviderResource(type.kind())) {
            evaluation.report(Diagnostic.error(
                            "Invalid attribute", "Only a resource block can set \"destroy\".", attribute.nameRange())
                    .withHint("To forget this one instead of destroying it, use a removed block."));
        } else if (!(attribute.expression() instanceof Literal.Bool)) {
            evaluation.reportInvalid(attribute, "\"destroy\" must be the constant true or false.");
        }
    }

    /** Returns where a block sets {@code ignore_changes}. */
    static SourceRange ignoreChangesRange(Block parent) {
        return parent.body().blocks(BLOCK_TYPE).stream()
                .flatMap(block -> block.body().attribute("ignore_changes").stream())
                .map(attribute -> attribute.expression().range())
                .findFirst()
                .orElse(parent.header());
    }

    /**
     * Reads a boolean attribute, which is false if it is absent or invalid. Only {@code prevent_destroy} may be unknown
     * at this point. It is then returned as a {@link Value.Later}, for the planner to resolve.
     */
    private Value readFlag(Block block, String name, Scope scope) {
        Optional<AttributeSyntax> attribute = block.body().attribute(name);
        Optional<Value> value = attribute
                .flatMap(flag -> name.equals("prevent_destroy")
                        ? evaluation.evaluate(flag.expression(), scope)
                        : evaluation.evaluateKnown(flag.expression(), scope))
                .map(OpaqueValues::reveal);
        if (value.isPresent() && value.get() instanceof Value.Later && name.equals("prevent_destroy")) {
            return value.get();
        }
        Optional<Value> flagValue = value.flatMap(Conversions::toBool).map(bool -> bool);
        if (value.isPresent() && flagValue.isEmpty()) {
            evaluation.reportInvalid(
                    attribute.orElseThrow(),
                    "\"" + name + "\" must be true or false"
                            + (value.get() instanceof Value.Later
                                    ? ", but its value is known only after apply."
                                    : "."));
        }
        return flagValue.orElse(Values.bool(false));
    }

    private List<List<String>> readIgnoredPaths(Block block, BlockType type, Scope scope) {
        List<List<String>> paths = new ArrayList<>();
        for (Expression item : listItems(block, "ignore_changes")) {
            addressReader.readPath(item, scope, type.isFromProvider()).ifPresent(path -> {
                // A generating block, such as a stack, checks its paths itself, against the resources that it
                // generates. For other blocks, the first step is ".name", so the dot is cut off.
                if (!(type instanceof BlockType.Generating)) {
                    checkAttributeExists(path.getFirst().substring(1), type.schema(), item);
                }
                paths.add(path);
            });
        }
        return paths;
    }

    private void checkAttributeExists(String name, Schema schema, Expression expression) {
        TreeSet<String> names = new TreeSet<>();
        schema.attributes().forEach(field -> names.add(field.name()));
        schema.blocks().forEach(field -> names.add(field.name()));
        if (!names.contains(name)) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown attribute", "There is no attribute \"" + name + "\" to ignore.", expression.range());
            evaluation.report(diagnostic.suggesting(name, names));
        }
    }

    private List<Trigger> readTriggers(Block block, Scope scope) {
        List<Trigger> triggers = new ArrayList<>();
        for (Expression item : listItems(block, "replace_triggered_by")) {
            addressReader.read(item, scope).ifPresent(written -> {
                AddressReader.ReferenceTarget target = parts.resolve(written, item.range());
                // If the entry names a part of a block, such as one service of a stack, resolve has replaced it with
                // that part's resource. Otherwise it names a block, and an entry without a key matches every instance.
                List<Address> allInstances = target.equals(written)
                        ? instances.apply(target.address().block())
                        : List.of(target.address());
                List<Address> matching = target.address().key().isEmpty()
                        ? allInstances
                        : allInstances.stream().filter(target.address()::equals).toList();
                if (matching.isEmpty()) {
                    evaluation.report(Diagnostic.error(
                            "Unknown resource", "There is no " + target.address() + ".", item.range()));
                }
                String path = target.attributePath().isEmpty()
                        ? ""
                        : String.join("", target.attributePath()).substring(1);
                matching.forEach(address -> {
                    evaluation.addDependency(address);
                    triggers.add(new Trigger(address, path));
                });
            });
        }
        return triggers;
    }

    private List<Expression> listItems(Block block, String name) {
        Optional<AttributeSyntax> attribute = block.body().attribute(name);
        if (attribute.isEmpty()) {
            return List.of();
        }
        if (attribute.get().expression() instanceof TupleConstructor list) {
            return list.items();
        }
        evaluation.reportInvalid(
                attribute.get(),
                "\"" + name + "\" must be a list" + (name.equals("ignore_changes") ? " or the keyword all." : "."));
        return List.of();
    }

    /**
     * Reads a bare word, such as the {@code all} of {@code ignore_changes = all}. YAML and JSON have no bare words, so a
     * string that holds an identifier counts too.
     */
    static Optional<String> keyword(Expression expression) {
        return switch (expression) {
            case Variable variable -> Optional.of(variable.name());
            case Literal.Text text when ValuePrinter.isIdentifier(text.value()) -> Optional.of(text.value());
            default -> Optional.empty();
        };
    }
}
