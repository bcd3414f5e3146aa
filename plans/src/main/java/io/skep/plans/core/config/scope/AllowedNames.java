package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.NameSuggester;
import java.util.Set;
import java.util.function.Consumer;

/** Refuses attributes and blocks that the language's own blocks do not have. */
public final class AllowedNames {

    private final String title;
    private final Consumer<Diagnostic> problems;

    private AllowedNames(String title, Consumer<Diagnostic> problems) {
        this.title = title;
        this.problems = problems;
    }

    public static void check(Block block, Set<String> attributes, Set<String> blocks, EvaluationState evaluation) {
        check(block.title(), block.body(), attributes, blocks, evaluation::report);
    }

    public static void blocks(Block block, Set<String> blocks, EvaluationState evaluation) {
        new AllowedNames(block.title(), evaluation::report).blocks(block.body(), blocks);
    }

    /**
     * Checks what stands in a body.
     *
     * @param title what the body is of, in messages: {@code run "first"}
     */
    public static void check(
            String title, Body body, Set<String> attributes, Set<String> blocks, Consumer<Diagnostic> problems) {
        AllowedNames names = new AllowedNames(title, problems);
        body.attributes().stream()
                .filter(attribute -> !attributes.contains(attribute.name()))
                .forEach(attribute -> names.refuse("attribute", attribute.name(), attribute.nameRange(), attributes));
        names.blocks(body, blocks);
    }

    private void blocks(Body body, Set<String> blocks) {
        body.blocks().stream()
                .filter(inner -> !blocks.contains(inner.type()))
                .forEach(inner -> refuse("block", inner.type(), inner.typeRange(), blocks));
    }

    private void refuse(String what, String name, SourceRange place, Set<String> known) {
        Diagnostic diagnostic =
                Diagnostic.error("Unknown " + what, title + " has no " + what + " \"" + name + "\".", place);
        problems.accept(NameSuggester.hint(name, known).map(diagnostic::withHint).orElse(diagnostic));
    }
}
