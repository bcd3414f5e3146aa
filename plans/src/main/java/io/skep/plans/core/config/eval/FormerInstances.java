package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.hcl.eval.ReferenceFinder;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Provides the scope for evaluating an expression, such as {@code prevent_destroy = each.key == "prod"}, for an
 * instance that {@code count} or {@code for_each} has dropped. In that scope, the key is a placeholder, which the
 * planner fills in from the address in the state.
 *
 * @param address the address of the block
 * @param locals the local values of the block's module
 */
record FormerInstances(Block block, Address address, Scope scope, Map<String, AttributeSyntax> locals) {
    private static final Set<String> KEYS = Set.of("count", "each");

    /**
     * Returns the scope for one of the block's expressions. If the expression also reads the collection behind {@code
     * for_each}, as {@code try(var.dbs[each.key].protect, false)} does, the key is unknown. The dropped instance is no
     * longer in that collection, so the lookup would give a wrong answer.
     */
    Scope scopeOf(Expression expression) {
        return readsRepetition(expression) ? withoutKey() : scope.withValues(DeclaredBlock.keyOf(address));
    }

    /** Returns the scope for a module's argument. The module may combine the key in one argument with the collection in another. */
    Scope scopeOfArgument(Expression expression) {
        boolean passesCollection = block.body().attributes().stream()
                .filter(attribute -> !BlockInstances.META_ARGUMENTS.contains(attribute.name()))
                .map(AttributeSyntax::expression)
                .anyMatch(argument -> readsRepetition(argument)
                        && ReferenceFinder.findAll(argument).stream().noneMatch(found -> KEYS.contains(found.root())));
        return passesCollection ? withoutKey() : scopeOf(expression);
    }

    private Scope withoutKey() {
        return scope.withValues(Map.of("count", OpaqueValues.UNKNOWN, "each", OpaqueValues.UNKNOWN));
    }

    /** Returns whether an expression reads any value that the block's {@code count} or {@code for_each} reads too. */
    private boolean readsRepetition(Expression expression) {
        Set<String> read = inputs(expression, new HashSet<>());
        return Stream.of("count", "for_each")
                .flatMap(name -> block.body().attribute(name).stream())
                .flatMap(attribute -> inputs(attribute.expression(), new HashSet<>()).stream())
                .anyMatch(input -> read.stream().anyMatch(other -> input.startsWith(other) || other.startsWith(input)));
    }

    /** Adds the names that an expression reads, also through locals. Each ends with a dot. */
    private Set<String> inputs(Expression expression, Set<String> found) {
        for (ReferenceFinder.Reference reference : ReferenceFinder.findAll(expression)) {
            List<String> names = reference.names();
            if (found.add(reference.root() + "." + String.join(".", names) + ".")
                    && reference.root().equals("local")
                    && !names.isEmpty()) {
                Optional.ofNullable(locals.get(names.getFirst())).ifPresent(local -> inputs(local.expression(), found));
            }
        }
        return found;
    }
}
