package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.ReferenceFinder;
import io.skep.plans.hcl.eval.ReferenceFinder.Reference;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Resolves the {@code depends_on} meta-argument: a list of references to blocks or instances, or of their addresses as
 * strings. The references only affect ordering. A variable or local value stands for the resources that it refers to.
 */
final class DependsOn {

    private final SortedMap<String, SortedMap<String, BlockInstances>> blocks;
    private final BlockParts parts;
    private final SortedMap<String, ModuleCalls> modules;
    private final ModuleLocation location;
    private final Supplier<Scope> scope;
    private final EvaluationState evaluation;

    DependsOn(
            SortedMap<String, SortedMap<String, BlockInstances>> blocks,
            BlockParts parts,
            SortedMap<String, ModuleCalls> modules,
            ModuleLocation location,
            Supplier<Scope> scope,
            EvaluationState evaluation) {
        this.scope = scope;
        this.blocks = blocks;
        this.parts = parts;
        this.modules = modules;
        this.location = location;
        this.evaluation = evaluation;
    }

    /**
     * Returns the explicit dependencies of a block and of the modules that contain it. Invalid list items are reported.
     */
    SortedSet<Address> addresses(Block block) {
        TreeSet<Address> addresses = new TreeSet<>(location.explicit());
        Optional<AttributeSyntax> attribute = block.body().attribute("depends_on");
        if (attribute.isEmpty()) {
            return addresses;
        }
        if (!(attribute.get().expression() instanceof TupleConstructor list)) {
            reportInvalid(
                    "\"depends_on\" must be a list, as in depends_on = [host.web].",
                    attribute.get().expression());
            return addresses;
        }
        list.items().forEach(item -> addresses.addAll(resolve(item)));
        return addresses;
    }

    private List<Address> resolve(Expression expression) {
        Expression item = withoutResourcePrefix(HclSyntax.parseIfString(expression));
        List<Reference> references = ReferenceFinder.findAll(item);
        if (references.size() != 1 || !isTraversal(item)) {
            reportInvalid("Expected a reference to a block, such as host.web.", expression);
            return List.of();
        }
        Reference reference = references.getFirst();
        if (reference.root().equals("module")) {
            return resolveModule(reference, expression);
        }
        if (reference.root().equals("var") || reference.root().equals("local") || namesPart(reference)) {
            // Evaluate the expression only to learn which resources it refers to. Its value is not
            // used.
            Lazy<Value> value = new Lazy<>(
                    "depends_on", expression.range(), evaluation, () -> evaluation.evaluate(item, scope.get()));
            return value.find().isPresent() ? List.copyOf(value.dependencies()) : List.of();
        }
        Map<String, BlockInstances> blocksByName = blocks.get(reference.root());
        if (blocksByName == null) {
            String hint = blocks.entrySet().stream()
                    .filter(type -> type.getValue().containsKey(reference.root()))
                    .map(type -> " Did you mean " + type.getKey() + "." + reference.root() + "?")
                    .findFirst()
                    .orElse(" Write an address, as in depends_on = [service.db].");
            reportInvalid("There is no block type \"" + reference.root() + "\" to depend on." + hint, expression);
            return List.of();
        }
        // A data source is named by two parts, TYPE.NAME. Any other block is named by one.
        String name = reference.names().isEmpty()
                ? Declarations.SINGLETON_NAME
                : String.join(
                        ".",
                        reference
                                .names()
                                .subList(
                                        0,
                                        Math.min(
                                                reference.names().size(),
                                                reference.root().equals(Kinds.DATA) ? 2 : 1)));
        BlockInstances block = blocksByName.get(name);
        if (block == null) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown " + reference.root(),
                    "There is no " + reference.root() + " named \"" + name + "\"."
                            + parts.hintFor(reference.root(), name),
                    expression.range());
            evaluation.report(diagnostic.suggesting(name, blocksByName.keySet()));
            return List.of();
        }
        return resolveInstances(block, literalKey(item), expression);
    }

    /**
     * Returns whether a reference leads into a section of a composite block, as {@code
     * stack.shop.services.web} does.
     */
    private boolean namesPart(Reference reference) {
        return blocks.getOrDefault(reference.root(), new TreeMap<>()).values().stream()
                .anyMatch(block -> block.type() instanceof BlockType.Composite type
                        && reference.names().stream()
                                .skip(block.isRepeated() ? 2 : 1)
                                .anyMatch(type.sections()::containsValue));
    }

    /** Turns {@code resource.TYPE.NAME}, which Terraform also allows, into {@code TYPE.NAME}. */
    private static Expression withoutResourcePrefix(Expression item) {
        return item instanceof GetAttribute name
                        && name.source() instanceof GetAttribute type
                        && type.source() instanceof Variable root
                        && root.name().equals(Kinds.RESOURCE)
                ? new GetAttribute(new Variable(type.name(), type.range()), name.name(), name.nameRange(), name.range())
                : item;
    }

    /** Returns whether an expression is a static traversal: a name followed only by attributes and literal keys. */
    private static boolean isTraversal(Expression item) {
        return item instanceof Variable
                || (item instanceof GetAttribute attribute && isTraversal(attribute.source()))
                || (item instanceof GetIndex index && index.key() instanceof Literal && isTraversal(index.source()))
                || (item instanceof TemplateWrap wrap && isTraversal(wrap.inner()));
    }

    private List<Address> resolveModule(Reference reference, Expression expression) {
        String name = reference.names().isEmpty() ? "" : reference.names().getFirst();
        ModuleCalls calls = modules.get(name);
        if (calls == null) {
            reportInvalid("There is no module named \"" + name + "\".", expression);
            return List.of();
        }
        return List.copyOf(calls.addresses());
    }

    /** Returns the instance with the given key, or all instances if there is no key. */
    private List<Address> resolveInstances(BlockInstances block, Optional<String> key, Expression expression) {
        if (key.isEmpty()) {
            return block.addresses();
        }
        Optional<Address> instance = block.address(key.get());
        if (instance.isEmpty()) {
            reportInvalid("The referenced block has no instance [" + key.get() + "].", expression);
        }
        return instance.stream().toList();
    }

    /** Returns the literal key of a reference in address syntax, or empty if it has none. */
    private static Optional<String> literalKey(Expression item) {
        if (!(item instanceof GetIndex index)) {
            return Optional.empty();
        }
        return switch (index.key()) {
            // The kind and the name are placeholders. The address is built only to quote the key.
            case Literal.Text text ->
                Address.ofKey("kind", "name", text.value()).key();
            case Literal.Decimal decimal -> Optional.of(decimal.value().toPlainString());
            default -> Optional.empty();
        };
    }

    private void reportInvalid(String detail, Expression expression) {
        evaluation.report(Diagnostic.error("Invalid depends_on", detail, expression.range()));
    }
}
