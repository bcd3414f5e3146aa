package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which options {@code skep apply} accepts together with a saved plan. */
class SavedPlanOptionsTest {
    @Test
    void options_that_a_saved_plan_would_ignore_are_refused(@TempDir Path directory) {
        Playground here = new Playground(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        here.type("plan", "-out=saved");

        Left targeted = here.type("apply", "-target=thing.a", "saved");
        Left destroying = here.type("apply", "-destroy", "saved");

        assertThat(targeted.exit()).isEqualTo(1);
        assertThat(targeted.err()).contains("-forget-unreachable and -destroy cannot be used with a saved plan");
        assertThat(destroying.exit()).isEqualTo(1);
        assertThat(here.fleet.operations()).isEmpty();
    }

    @Test
    void applying_a_saved_destroy_plan_reports_destroy_complete(@TempDir Path directory) {
        Playground here = new Playground(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        here.type("apply", "-auto-approve");
        here.type("plan", "-destroy", "-out=saved");

        Left left = here.type("apply", "saved");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).contains("Destroy complete");
    }
}
