package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Triggers each exit code in docs/reference/exit-codes.md the way a user would. {@link SignalsTest} covers
 * interruption.
 */
class ExitCodesTest {
    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
    }

    @Test
    void the_table_lists_every_code() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("..", "docs", "reference", "exit-codes.md")).stream()
                .filter(line -> line.matches("\\| \\d+ \\|.*"))
                .map(line -> line.substring(1, line.indexOf('|', 1)).strip())
                .toList();

        assertThat(rows)
                .containsAll(Arrays.stream(ExitCode.values())
                        .map(each -> Integer.toString(each.number()))
                        .toList());
    }

    @Test
    void exits_with_0_on_success_1_on_error_and_2_on_changes() {
        assertThat(here.type("plan").exit()).isZero();
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isEqualTo(2);
        assertThat(here.type("plan", "-no-such-option").exit()).isEqualTo(1);
        assertThat(here.write("main.hcl", "thing {").type("plan").exit()).isEqualTo(1);
    }

    @Test
    void exits_with_4_when_the_state_is_locked() throws InterruptedException {
        here.type("apply", "-auto-approve");
        try (StateLock _ = here.lock()) {
            Left left = here.type("apply", "-auto-approve");

            assertThat(left.exit()).isEqualTo(4);
        }
    }

    @Test
    void exits_with_5_for_a_stale_plan() {
        here.type("plan", "-out=p");
        here.type("apply", "-auto-approve");
        here.fleet.changeExternally("thing.a", "color", Values.text("green"));

        assertThat(here.type("apply", "p").exit()).isEqualTo(5);
    }

    @Test
    void exits_with_6_after_a_partial_apply() {
        here.fleet.fail("dress thing.a", 1);

        assertThat(here.type("apply", "-auto-approve").exit()).isEqualTo(6);
    }

    @Test
    void exits_with_8_when_an_invariant_would_be_violated() {
        here.write("main.hcl", "thing \"square\" {}\n");

        assertThat(here.type("plan").exit()).isEqualTo(8);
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
        here.dieOf(new NoClassDefFoundError("Screen"));

        Left left = here.type("plan");

        assertThat(left.exit()).isEqualTo(70);
        assertThat(left.err()).contains("bug in skep", "NoClassDefFoundError: Screen");
    }
}
