package io.skep.plans.core.config.eval.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.eval.Example;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests evaluating expressions against a loaded topology, as topology tests do. */
class ExpressionSessionTest {

    private static final SourceRange TEST_RANGE =
            new SourceRange("t.skeptest.hcl", SourcePosition.START, SourcePosition.START);

    @TempDir
    private Path directory;

    private final Diagnostics diagnostics = new Diagnostics();
    private final TopologyReader reader = new TopologyReader(Example.TYPES, Map.of(), diagnostics);

    private ExpressionSession read(String text, VariableInput... inputs) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), text);
        reader.read(directory, List.of(inputs));
        return reader.expressionSession().orElseThrow();
    }

    private static String evaluate(ExpressionSession session, String text) {
        return session.evaluate(new SourceFile("t", text))
                .value()
                .map(ValuePrinter::print)
                .orElse("nothing");
    }

    @Test
    void resolves_known_values_through_locals_and_adds_extra_names() throws IOException {
        ExpressionSession initial = read("""
                network "a" {}
                locals { id = "the ${network.a.id}" }
                """);
        assertThat(evaluate(initial, "local.id")).isEqualTo("(known after apply)");

        ExpressionSession resolved = initial.withKnownValues(
                value -> OpaqueValues.isUnknown(value) ? Values.text("known") : value,
                Map.of("more", Values.text("also")));

        assertThat(evaluate(resolved, "local.id")).isEqualTo("\"known\"");
        assertThat(evaluate(resolved, "more")).isEqualTo("\"also\"");
        assertThat(evaluate(resolved, "local.wrong")).isEqualTo("nothing");
        assertThat(resolved.members("local")).containsExactly("id");
        assertThat(resolved.members("more")).isEmpty();
    }

    @Test
    void converts_a_computed_input_and_reports_errors_at_its_location() throws IOException {
        String text = """
                variable "size" {
                  type = number
                  validation {
                    condition     = var.size < 5
                    error_message = "Too big."
                  }
                }
                variable "plain" {
                  type    = string
                  default = "x"
                }
                """;
        assertThat(evaluate(read(text, new VariableInput.Computed("size", Values.text("3"), TEST_RANGE)), "var.size"))
                .isEqualTo("3");
        assertThat(diagnostics.list()).isEmpty();

        Value secret = new Value.Secret(Values.text("hush"), new Value.Source("var.key", Value.Entries.NONE));
        read(
                text,
                new VariableInput.Computed("size", Values.text("9"), TEST_RANGE),
                new VariableInput.Computed("plain", secret, TEST_RANGE),
                new VariableInput.Computed("siez", secret, TEST_RANGE));

        assertThat(reader.validationErrors()).containsOnlyKeys("size");
        assertThat(reader.validationErrors().values().stream().flatMap(List::stream))
                .allMatch(diagnostics.list()::contains)
                .extracting(Diagnostic::toString)
                .containsExactly("t.skeptest.hcl:1:1: Invalid value for variable; var.size: Too big.");
        assertThat(diagnostics.list())
                .extracting(Diagnostic::toString)
                .contains(
                        "t.skeptest.hcl:1:1: Sensitive value for variable; \"var.plain\" is not declared sensitive, but"
                                + " was given a sensitive value.",
                        "t.skeptest.hcl:1:1: Unknown variable; There is no variable named \"siez\". Did you mean"
                                + " \"size\"?")
                .noneMatch(message -> message.contains("hush"));
    }

    @Test
    void test_files_are_not_part_of_the_topology() throws IOException {
        Files.writeString(directory.resolve("one.skeptest.hcl"), "run \"x\" {}\n");

        read("locals { a = 1 }\n");

        assertThat(diagnostics.list()).isEmpty();
        assertThat(reader.files()).extracting(SourceFile::name).containsExactly("main.hcl");
    }
}
