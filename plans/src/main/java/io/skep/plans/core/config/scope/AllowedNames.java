package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.schema.FieldHints;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.NameSuggester;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reports attributes and nested blocks that are not allowed in one of the language's built-in blocks. */
public final class AllowedNames {

    private final String title;
    private final Consumer<Diagnostic> reporter;

    private AllowedNames(String title, Consumer<Diagnostic> reporter) {
        this.title = title;
        this.reporter = reporter;
    }

    public static void check(Block block, Set<String> attributes, Set<String> blocks, EvaluationState evaluation) {
        check(block.title(), block.body(), attributes, blocks, evaluation::report);
    }

    public static void checkBlocks(Block block, Set<String> blocks, EvaluationState evaluation) {
        new AllowedNames(block.title(), evaluation::report).checkBlocks(block.body(), blocks);
    }

    /**
     * Reports each attribute and nested block of a body that is not among the allowed names.
     *
     * @param title how messages refer to the enclosing block, such as {@code run "first"}
     */
    public static void check(
            String title, Body body, Set<String> attributes, Set<String> blocks, Consumer<Diagnostic> reporter) {
        AllowedNames names = new AllowedNames(title, reporter);
        body.attributes().stream()
                .filter(attribute -> !attributes.contains(attribute.name()))
                .forEach(attribute ->
                        names.reportUnknown("attribute", attribute.name(), attribute.nameRange(), attributes));
        names.checkBlocks(body, blocks);
    }

    private void checkBlocks(Body body, Set<String> blocks) {
        body.blocks().stream()
                .filter(nested -> !blocks.contains(nested.type()))
                .forEach(nested -> reportUnknown("block", nested.type(), nested.typeRange(), blocks));
    }

    private void reportUnknown(String kind, String name, SourceRange range, Set<String> allowed) {
        Diagnostic diagnostic =
                Diagnostic.error("Unknown " + kind, title + " has no " + kind + " \"" + name + "\".", range);
        String blockType = title.split(" ", 2)[0];
        // The first hint that applies is used: one written for this name, a spelling suggestion, the advice for a
        // module's argument that lacks its equals sign, or the list of allowed names.
        reporter.accept(FieldHints.sentences(blockType, name)
                .or(() -> NameSuggester.hint(name, allowed))
                .or(() -> Optional.of("To set a variable, write " + name + " = { ... } with an equals sign.")
                        .filter(_ -> blockType.equals("module") && kind.equals("block")))
                .or(() -> Optional.of("Its " + kind + "s are " + String.join(", ", new TreeSet<>(allowed)) + ".")
                        .filter(_ -> !allowed.isEmpty()))
                .map(diagnostic::withHint)
                .orElse(diagnostic));
    }
}
