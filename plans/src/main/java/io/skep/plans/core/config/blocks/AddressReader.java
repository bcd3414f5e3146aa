package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses references that identify a resource instead of being evaluated, such as {@code host.web}, {@code
 * host.web["a"]} or {@code host.web.address}.
 */
public final class AddressReader {

    /**
     * The target of a reference.
     *
     * @param address the resource address; it has no key if the reference covers all instances
     * @param attributePath the attribute path after the address, with each step as {@code .name} or {@code ["key"]}
     */
    public record ReferenceTarget(BlockType type, Address address, List<String> attributePath) {}

    private final Map<String, BlockType> types;
    private final ModuleLocation location;
    private final EvaluationState evaluation;

    public AddressReader(Map<String, BlockType> types, ModuleLocation location, EvaluationState evaluation) {
        this.types = types;
        this.location = location;
        this.evaluation = evaluation;
    }

    /**
     * Returns whether an expression is the address of a module, such as {@code module.shop["a"].module.db}, with
     * nothing after it.
     */
    public boolean isModule(Expression expression) {
        Expression current = HclSyntax.parseIfString(expression);
        if (!((current instanceof GetIndex index ? index.source() : current) instanceof GetAttribute name)) {
            return false;
        }
        return name.source() instanceof Variable root
                ? root.name().equals("module")
                : name.source() instanceof GetAttribute parent
                        && parent.name().equals("module")
                        && isModule(parent.source());
    }

    /**
     * Returns the address of an expression that {@link #isModule} accepts. Reports an error and returns empty if a key
     * is invalid.
     */
    public Optional<Address> readModuleAddress(Expression expression, Scope scope) {
        Expression current = HclSyntax.parseIfString(expression);
        if (current instanceof GetIndex index) {
            return readModuleAddress(index.source(), scope)
                    .flatMap(module -> readKey(index.key(), scope).map(key -> module.keyed(Optional.of(key))));
        }
        GetAttribute name = (GetAttribute) current;
        Optional<String> parentPath = name.source() instanceof GetAttribute parent
                ? readModuleAddress(parent.source(), scope).map(Address::toString)
                : Optional.of(location.path());
        return parentPath.map(Address.of("module", name.name())::withModule);
    }

    /**
     * Returns the target of a reference. Reports an error and returns empty if the expression is not a valid address.
     */
    public Optional<ReferenceTarget> read(Expression expression, Scope scope) {
        Deque<Expression> steps = new ArrayDeque<>();
        Expression current = HclSyntax.parseIfString(expression);
        while (!(current instanceof Variable)) {
            steps.push(current);
            if (current instanceof GetAttribute access) {
                current = access.source();
            } else if (current instanceof GetIndex access) {
                current = access.source();
            } else {
                return reportInvalid("Expected a resource address, such as host.web.", expression);
            }
        }
        String keyword = ((Variable) current).name();
        String module = location.path();
        while (keyword.equals("module")) {
            Optional<String> moduleStep = readModuleStep(steps, scope);
            if (moduleStep.isEmpty() || !(steps.peek() instanceof GetAttribute next)) {
                return reportInvalid("Expected a resource address, such as module.shop.host.web.", expression);
            }
            module = (module.isEmpty() ? "" : module + ".") + moduleStep.get();
            keyword = next.name();
            steps.pop();
        }
        String kind = keyword;
        BlockType type = Optional.ofNullable(types.get(keyword)).orElseGet(() -> findDeclaringType(kind));
        if (type == null) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Invalid address", "There is no block type \"" + keyword + "\".", expression.range());
            evaluation.report(diagnostic.suggesting(keyword, types.keySet()));
            return Optional.empty();
        }
        String name = Declarations.SINGLETON_NAME;
        if (type.hasLabel()) {
            if (!(steps.peek() instanceof GetAttribute access)) {
                return reportInvalid(
                        "Expected a name after \"" + keyword + "\", as in " + keyword + ".web.", expression);
            }
            name = access.name();
            steps.pop();
        }
        Optional<String> key = Optional.empty();
        if (steps.peek() instanceof GetIndex access) {
            key = readKey(access.key(), scope);
            steps.pop();
            if (key.isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of(new ReferenceTarget(
                type,
                Address.of(types.containsKey(kind) ? type.kind() : kind, name)
                        .withModule(module)
                        .keyed(key),
                formatSteps(steps, scope)));
    }

    /**
     * Returns the block type whose blocks declare resources of the given kind, or null. This finds kinds that have no
     * block type of their own: for example, a node is declared inside a {@code host} block.
     */
    private @Nullable BlockType findDeclaringType(String kind) {
        return types.values().stream()
                .filter(type -> type.kinds().contains(kind))
                .findFirst()
                .orElseGet(() -> Kinds.isProviderResource(kind) ? new UnloadedType(kind) : null);
    }

    /** Consumes a module name and its optional key from the steps, and returns them in address syntax. */
    private Optional<String> readModuleStep(Deque<Expression> steps, Scope scope) {
        if (!(steps.peek() instanceof GetAttribute name)) {
            return Optional.empty();
        }
        steps.pop();
        if (!(steps.peek() instanceof GetIndex index)) {
            return Optional.of("module." + name.name());
        }
        steps.pop();
        return readKey(index.key(), scope).map(key -> "module." + name.name() + "[" + key + "]");
    }

    /**
     * Parses an attribute path, such as {@code update.delay} or {@code labels["size"]}. Each step is returned as {@code
     * .name} or {@code ["key"]}.
     */
    public Optional<List<String>> readPath(Expression expression, Scope scope, boolean allowsIndexes) {
        Deque<Expression> steps = new ArrayDeque<>();
        Expression current = HclSyntax.parseIfString(expression);
        while (!(current instanceof Variable)) {
            steps.push(current);
            if (current instanceof GetAttribute access) {
                current = access.source();
            } else if (current instanceof GetIndex access
                    && (access.key() instanceof Literal.Text
                            || (allowsIndexes && access.key() instanceof Literal.Decimal))) {
                current = access.source();
            } else {
                return reportInvalid("Expected an attribute name, such as image or labels[\"size\"].", expression);
            }
        }
        List<String> path = new ArrayList<>(List.of("." + ((Variable) current).name()));
        path.addAll(formatSteps(steps, scope));
        return Optional.of(path);
    }

    private List<String> formatSteps(Deque<Expression> steps, Scope scope) {
        List<String> path = new ArrayList<>();
        for (Expression step : steps) {
            if (step instanceof GetAttribute access) {
                path.add("." + access.name());
            } else if (step instanceof GetIndex access) {
                readKey(access.key(), scope).ifPresent(key -> path.add("[" + key + "]"));
            }
        }
        return path;
    }

    /** Evaluates an instance key and returns it as it is written in an address: a number, or a string in quotes. */
    private Optional<String> readKey(Expression expression, Scope scope) {
        Optional<Value> value = evaluation.evaluateKnown(expression, scope);
        if (value.isEmpty()) {
            return Optional.empty();
        }
        return switch (value.get()) {
            case Value.Text(String text) -> Address.ofKey("kind", "name", text).key();
            case Value.Numeric number -> Optional.of(number.plain());
            case Value.Bool _,
                    Value.Nothing _,
                    Value.Items _,
                    Value.Unique _,
                    Value.Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ ->
                reportInvalid("A key must be a string or a number that is known at plan time.", expression);
        };
    }

    private <T> Optional<T> reportInvalid(String detail, Expression expression) {
        evaluation.report(Diagnostic.error("Invalid address", detail, expression.range()));
        return Optional.empty();
    }
}
