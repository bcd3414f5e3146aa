package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.ReferenceFinder;
import io.skep.plans.hcl.eval.ReferenceFinder.Reference;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.GetAttribute;
import io.skep.plans.hcl.syntax.GetIndex;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.TemplateWrap;
import io.skep.plans.hcl.syntax.TupleConstructor;
import io.skep.plans.hcl.syntax.Variable;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.NameSuggester;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The meta-argument {@code depends_on}: a list of references to blocks or instances, or of their addresses as strings.
 * They order things and are not evaluated.
 */
final class DependsOn {

    private final SortedMap<String, SortedMap<String, BlockInstances>> blocks;
    private final SortedMap<String, ModuleCalls> modules;
    private final ModuleLocation place;
    private final EvaluationState evaluation;

    DependsOn(
            SortedMap<String, SortedMap<String, BlockInstances>> blocks,
            SortedMap<String, ModuleCalls> modules,
            ModuleLocation place,
            EvaluationState evaluation) {
        this.blocks = blocks;
        this.modules = modules;
        this.place = place;
        this.evaluation = evaluation;
    }

    /** The addresses a block depends on, and the module it stands in; what is wrong with its list is reported. */
    SortedSet<Address> addresses(Block block) {
        TreeSet<Address> addresses = new TreeSet<>(place.needs());
        Optional<AttributeSyntax> attribute = block.body().attribute("depends_on");
        if (attribute.isEmpty()) {
            return addresses;
        }
        if (!(attribute.get().expression() instanceof TupleConstructor list)) {
            report(
                    "\"depends_on\" must be a list, as in depends_on = [host.web].",
                    attribute.get().expression());
            return addresses;
        }
        list.items().forEach(item -> addresses.addAll(address(item)));
        return addresses;
    }

    private List<Address> address(Expression written) {
        Expression item = written instanceof Literal.Text text ? parsed(text) : written;
        List<Reference> references = ReferenceFinder.in(item);
        if (references.size() != 1 || !isTraversal(item)) {
            report("Here must be a reference to a block, such as host.web.", written);
            return List.of();
        }
        Reference reference = references.getFirst();
        if (reference.root().equals("module")) {
            return module(reference, written);
        }
        Map<String, BlockInstances> named = blocks.get(reference.root());
        if (named == null) {
            report("There are no blocks \"" + reference.root() + "\" to depend on.", written);
            return List.of();
        }
        String name = reference.names().isEmpty()
                ? Declarations.ONLY_NAME
                : reference.names().getFirst();
        BlockInstances block = named.get(name);
        if (block == null) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown " + reference.root(),
                    "There is no " + reference.root() + " named \"" + name + "\".",
                    written.range());
            evaluation.report(NameSuggester.hint(name, named.keySet())
                    .map(diagnostic::withHint)
                    .orElse(diagnostic));
            return List.of();
        }
        return instances(block, key(item), written);
    }

    /** A name with attributes and keys that are written out: nothing is computed here. */
    private static boolean isTraversal(Expression item) {
        return item instanceof Variable
                || (item instanceof GetAttribute attribute && isTraversal(attribute.source()))
                || (item instanceof GetIndex index && index.key() instanceof Literal && isTraversal(index.source()))
                || (item instanceof TemplateWrap wrap && isTraversal(wrap.inner()));
    }

    private List<Address> module(Reference reference, Expression written) {
        String name = reference.names().isEmpty() ? "" : reference.names().getFirst();
        ModuleCalls calls = modules.get(name);
        if (calls == null) {
            report("There is no module named \"" + name + "\".", written);
            return List.of();
        }
        return List.copyOf(calls.addresses());
    }

    /** All instances, or the one of the key. */
    private List<Address> instances(BlockInstances block, Optional<String> key, Expression written) {
        if (key.isEmpty()) {
            return block.addresses();
        }
        Optional<Address> one = block.address(key.get());
        if (one.isEmpty()) {
            report("There is no instance [" + key.get() + "] of this block.", written);
        }
        return one.stream().toList();
    }

    /** The key as an address writes it. */
    private static Optional<String> key(Expression item) {
        if (!(item instanceof GetIndex get)) {
            return Optional.empty();
        }
        return switch (get.key()) {
            case Literal.Text text -> Address.each("kind", "name", text.value()).key();
            case Literal.Decimal decimal -> Optional.of(decimal.value().toPlainString());
            default -> Optional.empty();
        };
    }

    private Expression parsed(Literal.Text text) {
        Diagnostics problems = new Diagnostics();
        return HclSyntax.parseExpression(new SourceFile(text.range().file(), text.value()), problems)
                .filter(_ -> !problems.hasErrors())
                .orElse(text);
    }

    private void report(String detail, Expression place) {
        evaluation.report(Diagnostic.error("Invalid depends_on", detail, place.range()));
    }
}
