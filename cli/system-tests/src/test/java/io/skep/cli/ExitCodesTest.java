package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.commands.SignalsTest;
import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Triggers each exit code in docs/reference/exit-codes.md the way a user would. {@link SignalsTest} covers
 * interruption.
 */
class ExitCodesTest extends FakeFleetFixture {

    ExitCodesTest() {
        super("thing \"a\" { color = \"red\" }\n");
    }

    @Test
    void the_table_lists_every_code() throws IOException {
        List<String> rows =
                Files.readAllLines(Path.of(System.getProperty("skep.home"), "docs", "reference", "exit-codes.md"))
                        .stream()
                        .filter(line -> line.matches("\\| \\d+ \\|.*"))
                        .map(line -> line.substring(1, line.indexOf('|', 1)).strip())
                        .toList();

        assertThat(rows)
                .containsAll(Arrays.stream(ExitCode.values())
                        .map(code -> Integer.toString(code.number()))
                        .toList());
    }

    @Test
    void exits_with_0_on_success_1_on_error_and_2_on_changes() {
        assertThat(cli.run("plan").exit()).isZero();
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isEqualTo(2);
        assertThat(cli.run("plan", "-no-such-option").exit()).isEqualTo(1);
        assertThat(cli.write("main.hcl", "thing {").run("plan").exit()).isEqualTo(1);
    }

    @Test
    void exits_with_4_when_the_state_is_locked() throws InterruptedException {
        cli.run("apply", "-auto-approve");
        try (StateLock _ = cli.lock()) {
            cli.expect(4, "apply", "-auto-approve");
        }
    }

    @Test
    void exits_with_5_for_a_stale_plan() {
        cli.run("plan", "-out=p");
        cli.run("apply", "-auto-approve");
        cli.fleet.changeExternally("thing.a", "color", Values.text("green"));

        assertThat(cli.run("apply", "p").exit()).isEqualTo(5);
    }

    @Test
    void exits_with_6_after_a_partial_apply() {
        cli.fleet.fail("dress thing.a", 1);

        assertThat(cli.run("apply", "-auto-approve").exit()).isEqualTo(6);
    }

    @Test
    void exits_with_8_when_an_invariant_would_be_violated() {
        cli.write("main.hcl", "thing \"square\" {}\n");

        assertThat(cli.run("plan").exit()).isEqualTo(8);
    }

    @Test
    void exits_with_70_for_a_jvm_error() {
        StringWriter err = new StringWriter();

        int exit = ExceptionHandler.reportBug(new StackOverflowError("deep"), new PrintWriter(err));

        assertThat(exit).isEqualTo(70);
        assertThat(err.toString()).contains("bug in skep", "StackOverflowError: deep");
    }

    @Test
    void exits_with_70_for_an_error_that_picocli_does_not_catch() {
        cli.injectError(new NoClassDefFoundError("Screen"));

        Result result = cli.expect(70, "plan");
        assertThat(result.err()).contains("bug in skep", "NoClassDefFoundError: Screen");
    }
}
