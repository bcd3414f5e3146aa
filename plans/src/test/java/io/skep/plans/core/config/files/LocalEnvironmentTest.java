package io.skep.plans.core.config.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.eval.expression.ExpressionResolver;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.eval.function.Outside;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the {@code environment} and {@code program} functions. */
class LocalEnvironmentTest {

    @TempDir
    private Path directory;

    private final Diagnostics diagnostics = new Diagnostics();

    @Test
    void an_environment_value_is_sensitive_and_is_read_again_on_resolve() {
        Value result = evaluate("\"x-${environment(\"DB\")}\"", functions(Map.of("DB", "one")));

        assertThat(result).isInstanceOfSatisfying(Secret.class, secret -> {
            assertThat(secret.inner()).isEqualTo(Values.text("x-one"));
            assertThat(secret.source().captured()).isEqualTo(Entries.NONE);
            ExpressionResolver resolver =
                    new ExpressionResolver((_, _) -> Optional.empty(), Map.of(), functions(Map.of("DB", "two")));
            assertThat(resolver.resolve(secret.source(), _ -> Optional.empty()).map(Values::revealed))
                    .contains(Values.text("x-two"));
        });
    }

    @Test
    void passes_arguments_verbatim_and_runs_a_program_once() throws IOException {
        Functions functions = functions(Map.of());
        String appendingCall = "program(\"sh\", \"-c\", \"echo \\\"$1\\\" >> told; cat told\", \"x\", \"a  b $HOME;\")";

        assertThat(evaluate(appendingCall, functions))
                .isInstanceOfSatisfying(
                        Secret.class, secret -> assertThat(secret.inner()).isEqualTo(Values.text("a  b $HOME;")));
        assertThat(evaluate(appendingCall, functions)).isInstanceOf(Secret.class);
        assertThat(Files.readAllLines(directory.resolve("told"))).hasSize(1);
        assertThat(Values.revealed(evaluate("program(\"printf\", \"a\\n\\n\")", functions)))
                .isEqualTo(Values.text("a\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            environment("NONE")                 | The environment variable "NONE" is not set.
            program("sh", "-c", "echo no >&2; exit 3") | "sh" exited with status 3: no
            program("/no/such/program")         | "/no/such/program" cannot be run
            program()                           | takes a program and its arguments
            program("echo", [1])                | takes only strings, but an argument has another type
            program("echo", environment("DB"))  | every user of a machine can see the arguments
            environment("A", "B")               | takes 1 argument
            """)
    void reports_invalid_and_failed_calls(String expression, String message) {
        assertThat(tryEvaluate(expression, functions(Map.of("DB", "one")))).isEmpty();
        assertThat(diagnostics.list())
                .singleElement()
                .satisfies(problem ->
                        assertThat(problem.detail()).contains(message).doesNotContain("one\""));
    }

    @Test
    void shows_both_ends_of_a_long_error_output() throws IOException {
        Files.writeString(
                directory.resolve("log"), "cannot decrypt\n" + "trying a key\n".repeat(1000) + "sign in first");

        tryEvaluate("program(\"sh\", \"-c\", \"cat log >&2; exit 1\")", functions(Map.of()));

        assertThat(diagnostics.list().getFirst().detail())
                .contains("cannot decrypt", "[...]", "sign in first")
                .hasSizeLessThan(2100);
    }

    @Test
    void file_only_functions_do_not_run_programs() {
        assertThat(tryEvaluate("program(\"touch\", \"there\")", Functions.in(directory)))
                .isEmpty();
        assertThat(diagnostics.list())
                .singleElement()
                .satisfies(problem -> assertThat(problem.summary()).isEqualTo("Programs not available"));
        assertThat(directory.resolve("there")).doesNotExist();
    }

    @Test
    void defers_a_program_with_unknown_arguments() {
        Scope scope = Scope.ofValues(new TreeMap<>(
                Map.of("name", new Value.Later(new Source("host.a.name", Entries.NONE), new TreeSet<>()))));
        Optional<Value> value = Evaluator.forReevaluation(functions(Map.of()))
                .evaluate(parse("program(\"echo\", name)"), scope, diagnostics);
        assertThat(value).get().isInstanceOf(Value.Later.class);
    }

    @Test
    void says_how_to_export_a_variable_that_only_the_env_file_has() throws IOException {
        Files.writeString(directory.resolve(".env"), "# OTHER=1\nBACKUP_PASSWORD=hunter2\n");

        tryEvaluate("environment(\"OTHER\")", functions(Map.of()));
        assertThat(diagnostics.list().toString()).contains("OTHER").doesNotContain("export");

        tryEvaluate("environment(\"BACKUP_PASSWORD\")", functions(Map.of()));
        assertThat(diagnostics.list().toString())
                .contains("run: export BACKUP_PASSWORD=")
                .doesNotContain("hunter2");
    }

    private Functions functions(Map<String, String> environment) {
        Outside localEnvironment = new LocalEnvironment(environment, directory);
        return Functions.in(directory, localEnvironment);
    }

    private Value evaluate(String expression, Functions functions) {
        return tryEvaluate(expression, functions).orElseThrow(() -> new AssertionError(diagnostics.list()));
    }

    private Optional<Value> tryEvaluate(String expression, Functions functions) {
        return new Evaluator(functions).evaluate(parse(expression), Scope.EMPTY, diagnostics);
    }

    private Expression parse(String expression) {
        return HclSyntax.parseExpression(new SourceFile("main.hcl", expression), diagnostics)
                .orElseThrow();
    }
}
