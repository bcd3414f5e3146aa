package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.GetAttribute;
import io.skep.plans.hcl.syntax.GetIndex;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.Variable;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.NameSuggester;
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
     * @param path the attribute path after the address, with each step as {@code .name} or {@code ["key"]}
     */
    public record Named(BlockType type, Address address, List<String> path) {}

    private final Map<String, BlockType> types;
    private final ModuleLocation place;
    private final EvaluationState evaluation;

    public AddressReader(Map<String, BlockType> types, ModuleLocation place, EvaluationState evaluation) {
        this.types = types;
        this.place = place;
        this.evaluation = evaluation;
    }

    /** Returns whether an expression is exactly a module path, such as {@code module.shop["a"].module.db}. */
    public boolean isModule(Expression written) {
        Expression at = parsed(written);
        if (!((at instanceof GetIndex index ? index.source() : at) instanceof GetAttribute name)) {
            return false;
        }
        return name.source() instanceof Variable root
                ? root.name().equals("module")
                : name.source() instanceof GetAttribute word && word.name().equals("module") && isModule(word.source());
    }

    /**
     * Returns the address of an expression that {@link #isModule} accepts. Reports an error and returns empty if a key
     * is invalid.
     */
    public Optional<Address> moduleAt(Expression written, Scope scope) {
        Expression at = parsed(written);
        if (at instanceof GetIndex index) {
            return moduleAt(index.source(), scope)
                    .flatMap(module -> key(index.key(), scope).map(key -> module.keyed(Optional.of(key))));
        }
        GetAttribute name = (GetAttribute) at;
        Optional<String> around = name.source() instanceof GetAttribute word
                ? moduleAt(word.source(), scope).map(Address::toString)
                : Optional.of(place.path());
        return around.map(Address.of("module", name.name())::in);
    }

    /**
     * Returns the target of a reference. Reports an error and returns empty if the expression is not a valid address.
     */
    public Optional<Named> read(Expression written, Scope scope) {
        Deque<Expression> steps = new ArrayDeque<>();
        Expression at = parsed(written);
        while (!(at instanceof Variable)) {
            steps.push(at);
            if (at instanceof GetAttribute get) {
                at = get.source();
            } else if (at instanceof GetIndex get) {
                at = get.source();
            } else {
                return wrong("Expected a resource address, such as host.web.", written);
            }
        }
        String word = ((Variable) at).name();
        String module = place.path();
        while (word.equals("module")) {
            Optional<String> inner = module(steps, scope);
            if (inner.isEmpty() || !(steps.peek() instanceof GetAttribute next)) {
                return wrong("Expected a resource address, such as module.shop.host.web.", written);
            }
            module = (module.isEmpty() ? "" : module + ".") + inner.get();
            word = next.name();
            steps.pop();
        }
        String kind = word;
        BlockType type = Optional.ofNullable(types.get(word)).orElseGet(() -> holder(kind));
        if (type == null) {
            Diagnostic diagnostic =
                    Diagnostic.error("Invalid address", "There is no block type \"" + word + "\".", written.range());
            evaluation.report(NameSuggester.hint(word, types.keySet())
                    .map(diagnostic::withHint)
                    .orElse(diagnostic));
            return Optional.empty();
        }
        String name = Declarations.ONLY_NAME;
        if (type.named()) {
            if (!(steps.peek() instanceof GetAttribute get)) {
                return wrong("Expected a name after \"" + word + "\", as in " + word + ".web.", written);
            }
            name = get.name();
            steps.pop();
        }
        Optional<String> key = Optional.empty();
        if (steps.peek() instanceof GetIndex get) {
            key = key(get.key(), scope);
            steps.pop();
            if (key.isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of(new Named(
                type,
                Address.of(types.containsKey(kind) ? type.kind() : kind, name)
                        .in(module)
                        .keyed(key),
                path(steps, scope)));
    }

    /**
     * Returns the block type that declares resources of the given kind in addition to its own, or null. For example, a
     * node is declared inside a {@code host} block.
     */
    private @Nullable BlockType holder(String kind) {
        return types.values().stream()
                .filter(each -> each.kinds().contains(kind))
                .findFirst()
                .orElse(null);
    }

    /** Consumes a module name and its optional key from the steps, and returns them in address syntax. */
    private Optional<String> module(Deque<Expression> steps, Scope scope) {
        if (!(steps.peek() instanceof GetAttribute name)) {
            return Optional.empty();
        }
        steps.pop();
        if (!(steps.peek() instanceof GetIndex index)) {
            return Optional.of("module." + name.name());
        }
        steps.pop();
        return key(index.key(), scope).map(key -> "module." + name.name() + "[" + key + "]");
    }

    /**
     * Parses an attribute path, such as {@code update.delay} or {@code labels["size"]}. Each step is returned as {@code
     * .name} or {@code ["key"]}.
     */
    public Optional<List<String>> path(Expression written, Scope scope) {
        Deque<Expression> steps = new ArrayDeque<>();
        Expression at = parsed(written);
        while (!(at instanceof Variable)) {
            steps.push(at);
            if (at instanceof GetAttribute get) {
                at = get.source();
            } else if (at instanceof GetIndex get && get.key() instanceof Literal.Text) {
                at = get.source();
            } else {
                return wrong("Expected an attribute name, such as image or labels[\"size\"].", written);
            }
        }
        List<String> path = new ArrayList<>(List.of("." + ((Variable) at).name()));
        path.addAll(path(steps, scope));
        return Optional.of(path);
    }

    private List<String> path(Deque<Expression> steps, Scope scope) {
        List<String> path = new ArrayList<>();
        for (Expression step : steps) {
            if (step instanceof GetAttribute get) {
                path.add("." + get.name());
            } else if (step instanceof GetIndex get) {
                key(get.key(), scope).ifPresent(key -> path.add("[" + key + "]"));
            }
        }
        return path;
    }

    /** Evaluates an instance key and returns it in address syntax. */
    private Optional<String> key(Expression written, Scope scope) {
        Optional<Value> value = evaluation.value(written, scope);
        if (value.isEmpty()) {
            return Optional.empty();
        }
        return switch (value.get()) {
            case Value.Text(String text) -> Address.each("kind", "name", text).key();
            case Value.Numeric number -> Optional.of(number.plain());
            case Value.Bool _,
                    Value.Nothing _,
                    Value.Items _,
                    Value.Unique _,
                    Value.Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ -> wrong("A key must be a string or a number that is known at plan time.", written);
        };
    }

    /**
     * Parses a string literal as an expression, because YAML and JSON write references as strings. Returns any other
     * expression unchanged.
     */
    private Expression parsed(Expression written) {
        if (!(written instanceof Literal.Text text)) {
            return written;
        }
        Diagnostics problems = new Diagnostics();
        return HclSyntax.parseExpression(new SourceFile(text.range().file(), text.value()), problems)
                .filter(_ -> !problems.hasErrors())
                .orElse(written);
    }

    private <T> Optional<T> wrong(String detail, Expression place) {
        evaluation.report(Diagnostic.error("Invalid address", detail, place.range()));
        return Optional.empty();
    }
}
