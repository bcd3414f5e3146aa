package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** Evaluates expressions for tests and prints the results in HCL syntax. */
public final class ExpressionTester {

    private final Scope scope;
    private final Functions functions;

    private ExpressionTester(Scope scope, Functions functions) {
        this.scope = scope;
        this.functions = functions;
    }

    public static ExpressionTester withBindings(Map<String, ? extends Value> bindings) {
        return new ExpressionTester(Scope.ofValues(bindings), Functions.in(Path.of("no-such-folder")));
    }

    static ExpressionTester inDirectory(Path directory) {
        return new ExpressionTester(Scope.EMPTY, Functions.in(directory));
    }

    static ExpressionTester withEmptyScope() {
        return withBindings(Map.of());
    }

    public Value value(String text) {
        Diagnostics diagnostics = new Diagnostics();
        return evaluate(text, diagnostics).orElseThrow(() -> new AssertionError(text + ": " + diagnostics.list()));
    }

    String print(String text) {
        return ValuePrinter.print(value(text));
    }

    /** Returns the diagnostics of an expression, one per line as {@code line:column summary; detail hint {values}}. */
    String errors(String text) {
        Diagnostics diagnostics = new Diagnostics();
        Optional<Value> value = evaluate(text, diagnostics);
        if (value.isPresent()) {
            throw new AssertionError(text + " unexpectedly evaluates to " + ValuePrinter.print(value.get()));
        }
        return diagnostics.list().stream()
                .map(diagnostic -> diagnostic.toString().replaceFirst("^test:", "")
                        + (diagnostic.values().isEmpty()
                                ? ""
                                : diagnostic.values().stream()
                                        .map(reference -> reference.expression() + " is " + reference.value())
                                        .collect(Collectors.joining(", ", " {", "}"))))
                .collect(Collectors.joining("\n"));
    }

    private Optional<Value> evaluate(String text, Diagnostics diagnostics) {
        Optional<Expression> expression = HclSyntax.parseExpression(new SourceFile("test", text), diagnostics);
        return expression.flatMap(parsed -> new Evaluator(functions).evaluate(parsed, scope, diagnostics));
    }

    /** Parses a table of {@code left => right} lines, splitting each at the last arrow that follows three spaces. */
    static List<Arguments> parseTable(String table) {
        return Stream.of(table.split("\n"))
                .filter(line -> !line.isBlank())
                .map(line -> {
                    int arrow = line.lastIndexOf("   => ");
                    return Arguments.of(
                            line.substring(0, arrow).strip(),
                            line.substring(arrow + 6).strip());
                })
                .toList();
    }
}
