package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ForObject;
import io.skep.plans.hcl.syntax.Expression.ForTuple;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.Splat;
import io.skep.plans.hcl.syntax.Expression.SplatItem;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.LoopHeader;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.eval.function.Functions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the names that an expression reads from its enclosing scope, without evaluating anything. */
public final class ReferenceFinder {

    /**
     * A reference to a name in the enclosing scope, such as {@code var.sizes[local.tier]}.
     *
     * @param root the first name, such as {@code var}
     * @param path the steps after the root, up to the first key that depends on a loop variable or splat element of the
     *     scanned expression
     * @param inSensitive whether the reference is inside a call of {@code sensitive}
     * @param inTry whether the reference is inside a call of {@code try} or {@code can}, where it may fail
     * @param node the part of the expression that consists of the root and {@link #names}
     * @param traversal the root with all of its steps
     * @param boundNames the loop variables and splat elements that are bound around it
     */
    public record Reference(
            String root,
            List<PathStep> path,
            boolean inSensitive,
            boolean inTry,
            Expression node,
            Expression traversal,
            Set<String> boundNames) {

        /** Returns the same reference as if it were inside a call of {@code sensitive}. */
        Reference asSensitive() {
            return new Reference(root, path, true, inTry, node, traversal, boundNames);
        }

        /** Returns the attributes and literal keys that follow the root, up to the first computed key. */
        public List<String> names() {
            List<String> names = new ArrayList<>(path.size());
            while (names.size() < path.size() && path.get(names.size()) instanceof PathStep.Name(String name)) {
                names.add(name);
            }
            return names;
        }
    }

    /** One step of a traversal into a value. */
    public sealed interface PathStep {
        /** An attribute name or a literal key. */
        record Name(String name) implements PathStep {}

        /** A computed key. */
        record Key(Expression expression) implements PathStep {}
    }

    private static final Set<String> SECRET_FUNCTIONS = Set.of("sensitive", "environment", "program");

    private final List<Reference> references = new ArrayList<>();
    private final List<FunctionCall> fileReadingCalls = new ArrayList<>();
    private final List<FunctionCall> providerCalls = new ArrayList<>();

    private final List<Reference> undisclosedReferences = new ArrayList<>();
    private int tryDepth;
    private int nonsensitiveDepth;
    private boolean discloses;
    private boolean makesSecret;

    private ReferenceFinder() {}

    /** Returns the references in an expression in source order. */
    public static List<Reference> findAll(Expression expression) {
        return scan(expression).references;
    }

    static ReferenceFinder scan(Expression expression) {
        ReferenceFinder finder = new ReferenceFinder();
        finder.walk(expression, Set.of(), false);
        return finder;
    }

    List<Reference> references() {
        return references;
    }

    /**
     * Returns the calls of file-reading functions that are outside {@code sensitive} and whose arguments do not depend
     * on a loop variable or splat element.
     */
    List<FunctionCall> fileReadingCalls() {
        return fileReadingCalls;
    }

    List<FunctionCall> providerCalls() {
        return providerCalls;
    }

    /** Returns whether the expression calls {@code nonsensitive}, and outside such calls no function that makes a secret. */
    boolean mayDiscloseAll() {
        return discloses && !makesSecret;
    }

    /** Returns the references that are outside every call of {@code nonsensitive}. */
    List<Reference> undisclosedReferences() {
        return undisclosedReferences;
    }

    private void walk(Expression expression, Set<String> boundNames, boolean inSensitive) {
        switch (expression) {
            case Variable _, SplatItem _, GetAttribute _, GetIndex _ ->
                walkTraversal(expression, boundNames, inSensitive);
            case Splat splat -> {
                walk(splat.source(), boundNames, inSensitive);
                walk(splat.itemExpression(), bind(boundNames, ExpressionPrinter.SPLAT_ITEM), inSensitive);
            }
            case ForTuple loop ->
                walkAll(enterLoop(loop.header(), boundNames, inSensitive), inSensitive, loop.value(), loop.condition());
            case ForObject loop -> {
                Set<String> inner = enterLoop(loop.header(), boundNames, inSensitive);
                walkAll(inner, inSensitive, loop.key(), loop.value(), loop.condition());
            }
            case Template template -> walkParts(template.parts(), boundNames, inSensitive);
            case FunctionCall call -> walkCall(call, boundNames, inSensitive);
            default -> expression.children().forEach(child -> walk(child, boundNames, inSensitive));
        }
    }

    /** Walks a loop's collection, and returns the names that are bound in its body. */
    private Set<String> enterLoop(LoopHeader header, Set<String> boundNames, boolean inSensitive) {
        walk(header.collection(), boundNames, inSensitive);
        return bind(boundNames, header.keyVariable(), header.valueVariable());
    }

    private void walkAll(Set<String> boundNames, boolean inSensitive, @Nullable Expression... expressions) {
        for (Expression expression : expressions) {
            if (expression != null) {
                walk(expression, boundNames, inSensitive);
            }
        }
    }

    private void walkCall(FunctionCall call, Set<String> boundNames, boolean inSensitive) {
        String name = CallEvaluator.unqualifiedName(call);
        boolean sensitive = inSensitive || name.equals("sensitive");
        boolean isTryOrCan = name.equals("try") || name.equals("can");
        if (ProviderCalls.matches(call)) {
            providerCalls.add(call);
        }
        int previousCount = references.size();
        boolean isNonsensitive = name.equals("nonsensitive");
        discloses |= isNonsensitive;
        makesSecret |= nonsensitiveDepth == 0 && SECRET_FUNCTIONS.contains(name);
        nonsensitiveDepth += isNonsensitive ? 1 : 0;
        tryDepth += isTryOrCan ? 1 : 0;
        if (name.equals("templatefile") && call.arguments().size() == 2) {
            walkCall(TemplateCalls.toFileCall(call), boundNames, sensitive);
            walk(call.arguments().getLast(), boundNames, sensitive);
        } else {
            call.arguments().forEach(argument -> walk(argument, boundNames, sensitive));
        }
        tryDepth -= isTryOrCan ? 1 : 0;
        nonsensitiveDepth -= isNonsensitive ? 1 : 0;
        if (Functions.readsOutside(name)
                && !sensitive
                && call.arguments().stream().allMatch(argument -> usesNoBoundName(argument, boundNames))) {
            fileReadingCalls.add(call);
            references.subList(previousCount, references.size()).clear();
        }
    }

    static boolean usesNoBoundName(Expression expression, Set<String> boundNames) {
        return boundNames.isEmpty()
                || findAll(expression).stream().noneMatch(reference -> boundNames.contains(reference.root()));
    }

    private void walkParts(List<TemplatePart> parts, Set<String> boundNames, boolean inSensitive) {
        for (TemplatePart part : parts) {
            switch (part) {
                case TemplatePart.Text _ -> {}
                case TemplatePart.Interpolation inner -> walk(inner.expression(), boundNames, inSensitive);
                case TemplatePart.IfDirective directive -> {
                    walk(directive.condition(), boundNames, inSensitive);
                    walkParts(directive.whenTrue(), boundNames, inSensitive);
                    walkParts(directive.whenFalse(), boundNames, inSensitive);
                }
                case TemplatePart.ForDirective loop ->
                    walkParts(loop.body(), enterLoop(loop.header(), boundNames, inSensitive), inSensitive);
            }
        }
    }

    private void walkTraversal(Expression expression, Set<String> boundNames, boolean inSensitive) {
        List<PathStep> path = new ArrayList<>();
        Expression prefix = expression;
        Expression current = expression;
        while (true) {
            switch (current) {
                case GetAttribute get -> {
                    path.add(new PathStep.Name(get.name()));
                    current = get.source();
                }
                case GetIndex get
                when get.key() instanceof Literal.Text key -> {
                    path.add(new PathStep.Name(key.value()));
                    current = get.source();
                }
                case GetIndex get -> {
                    walk(get.key(), boundNames, inSensitive);
                    if (usesNoBoundName(get.key(), boundNames)) {
                        path.add(new PathStep.Key(get.key()));
                    } else {
                        path.clear();
                    }
                    current = get.source();
                    prefix = current;
                }
                case Variable variable -> {
                    addReference(variable.name(), path, prefix, expression, boundNames, inSensitive);
                    return;
                }
                case SplatItem _ -> {
                    addReference(ExpressionPrinter.SPLAT_ITEM, path, prefix, expression, boundNames, inSensitive);
                    return;
                }
                default -> {
                    walk(current, boundNames, inSensitive);
                    return;
                }
            }
        }
    }

    private void addReference(
            String root,
            List<PathStep> reversedPath,
            Expression node,
            Expression traversal,
            Set<String> boundNames,
            boolean inSensitive) {
        if (!boundNames.contains(root)) {
            List<PathStep> path = new ArrayList<>(reversedPath);
            Collections.reverse(path);
            references.add(
                    new Reference(root, List.copyOf(path), inSensitive, tryDepth > 0, node, traversal, boundNames));
            if (nonsensitiveDepth == 0) {
                undisclosedReferences.add(references.getLast());
            }
        }
    }

    private static Set<String> bind(Set<String> boundNames, @Nullable String... names) {
        Set<String> extended = new HashSet<>(boundNames);
        for (String name : names) {
            if (name != null) {
                extended.add(name);
            }
        }
        return extended;
    }
}
