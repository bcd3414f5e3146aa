package io.skep.cli.lsp.assist.names;

import io.skep.cli.lsp.assist.sketch.BlockSketch;
import io.skep.cli.lsp.assist.sketch.FieldSketch;
import io.skep.cli.lsp.document.DocumentSource;
import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Identifiers;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Conditional;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.swarm.stack.compose.ComposeFiles;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.ComposeReader;
import io.skep.swarm.stack.compose.ComposeVariables;
import io.skep.swarm.stack.compose.DeployDifferences;
import io.skep.swarm.stack.compose.variables.SensitiveMarks;
import io.skep.swarm.stack.compose.variables.UnknownMarks;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.Location;

/**
 * Lists the services, networks and volumes in a stack's Compose files. A topology with a half-typed reference cannot be
 * evaluated, so the files are those whose paths are written out: in the block, a local value or a variable's default.
 */
record ComposeKeys(ModuleSketch module, DocumentSource documents) {
    private static final String MODULE_DIRECTORY = "\"${path.module}/";

    List<LanguageElement> of(BlockSketch stack, String section) {
        List<String> paths = stack.field("compose")
                .map(field -> pathsIn(field, new HashSet<>()))
                .orElse(List.of());
        if (paths.isEmpty()) {
            return List.of();
        }
        Mapping parts = load(paths).mapping(section);
        String detail = "one of the " + section + " of stack." + stack.label();
        List<LanguageElement> keys = new ArrayList<>();
        parts.entries().forEach((key, entry) -> {
            // Any other key cannot follow a dot.
            if (Identifiers.isIdentifier(key)) {
                keys.add(LanguageElement.of(key, CompletionItemKind.Variable, detail)
                        .declaredAt(locate(entry.keyRange())));
            }
        });
        if (section.equals("networks")) {
            keys.add(LanguageElement.of(ComposeMerger.DEFAULT_NETWORK, CompletionItemKind.Variable, detail));
        }
        return keys;
    }

    /** Merges the files and what they include. Their problems are left to the background checks. */
    private Mapping load(List<String> paths) {
        Diagnostics ignored = new Diagnostics();
        ReferencedFiles files = new ReferencedFiles(module.directory(), Map.of(), new ArrayList<>());
        ComposeReader reader = new ComposeReader(files, ignored, new DeployDifferences(paths, ignored));
        SensitiveMarks marks = new SensitiveMarks(/* enabled= */ false);
        ComposeVariables none =
                new ComposeVariables(Value.Entries.NONE, Map.of(), Map.of(), marks, new UnknownMarks(marks));
        return new ComposeFiles(reader).load(paths, none, new SourceFile("", "").range(0, 0));
    }

    private Optional<Location> locate(SourceRange key) {
        return documents
                .find(module.directory().resolve(key.file()).normalize())
                .map(document -> new Location(document.path().toUri().toString(), document.rangeOf(key)));
    }

    /** Reads each field once, because local values may refer to each other in a circle. */
    private List<String> pathsIn(FieldSketch field, Set<FieldSketch> visited) {
        if (!visited.add(field)) {
            return List.of();
        }
        SourceFile relative = new SourceFile("value.hcl", field.value().replace(MODULE_DIRECTORY, "\""));
        return HclSyntax.parseExpression(relative, new Diagnostics())
                .map(value -> pathsIn(List.of(value), visited))
                .orElse(List.of());
    }

    private List<String> pathsIn(List<Expression> values, Set<FieldSketch> visited) {
        List<String> paths = new ArrayList<>();
        for (Expression value : values) {
            paths.addAll(
                    switch (value) {
                        case Literal.Text path when !path.value().contains("\0") -> List.of(path.value());
                        case TupleConstructor list -> pathsIn(list.items(), visited);
                        case FunctionCall call when call.name().equals("concat") -> pathsIn(call.arguments(), visited);
                        case Conditional choice -> pathsIn(List.of(choice.whenTrue(), choice.whenFalse()), visited);
                        case GetAttribute member
                        when member.source() instanceof Variable root ->
                            declaration(root.name(), member.name())
                                    .map(field -> pathsIn(field, visited))
                                    .orElse(List.of());
                        default -> List.of();
                    });
        }
        return paths;
    }

    private Optional<FieldSketch> declaration(String root, String name) {
        return switch (root) {
            case "var" -> module.block("variable", name).flatMap(variable -> variable.field("default"));
            case "local" ->
                module.blocks("locals").stream()
                        .flatMap(locals -> locals.block().field(name).stream())
                        .findFirst();
            default -> Optional.empty();
        };
    }
}
