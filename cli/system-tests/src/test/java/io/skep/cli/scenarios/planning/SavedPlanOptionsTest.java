package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli;
import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which options {@code skep apply} accepts together with a saved plan. */
class SavedPlanOptionsTest {
    @Test
    void options_that_a_saved_plan_would_ignore_are_refused(@TempDir Path directory) {
        FakeFleetCli cli = new FakeFleetCli(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        cli.run("plan", "-out=saved");

        Result targeted = cli.run("apply", "-target=thing.a", "saved");
        Result destroying = cli.run("apply", "-destroy", "saved");

        assertThat(targeted.exit()).isEqualTo(1);
        assertThat(targeted.err()).contains("-erase-volumes and -destroy cannot be used with a saved plan");
        assertThat(destroying.exit()).isEqualTo(1);
        assertThat(cli.fleet.operations()).isEmpty();
    }

    @Test
    void applying_a_saved_destroy_plan_reports_destroy_complete(@TempDir Path directory) {
        FakeFleetCli cli = new FakeFleetCli(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        cli.run("apply", "-auto-approve");
        cli.run("plan", "-destroy", "-out=saved");

        Result result = cli.expect(0, "apply", "saved");
        assertThat(result.out()).contains("Destroy complete");
    }
}
