package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import org.junit.jupiter.api.Test;

class OutputPreconditionsTest extends FakeFleetFixture {

    private void writeTopology(String condition) {
        cli.write("main.hcl", """
                thing "a" { color = "red" }
                output "id" {
                  value = thing.a.id
                  precondition {
                    condition     = %s
                    error_message = "It is not so."
                  }
                }
                """.formatted(condition));
    }

    @Test
    void a_failed_precondition_stops_the_plan() {
        writeTopology("1 > 2");

        Result result = cli.expect(1, "plan");
        assertThat(result.err()).contains("Precondition failed").contains("output.id (main.hcl:5:21): It is not so.");
    }

    @Test
    void a_satisfied_precondition_reports_nothing() {
        writeTopology("1 < 2");

        assertThat(cli.run("apply", "-auto-approve").err()).isEmpty();
        assertThat(cli.run("output", "id").exit()).isZero();
    }

    @Test
    void a_deferred_precondition_is_reported_after_apply_and_stops_the_next_plan() {
        writeTopology("thing.a.id == \"never\"");

        Result applied = cli.expect(0, "apply", "-auto-approve");
        assertThat(applied.out()).contains("It is not so.");
        assertThat(cli.run("plan").err()).contains("output.id (main.hcl:5:21): It is not so.");
    }
}
