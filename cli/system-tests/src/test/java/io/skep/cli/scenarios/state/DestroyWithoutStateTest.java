package io.skep.cli.scenarios.state;

import io.skep.cli.scenarios.harness.FakeFleetCli;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.testing.ExpectedWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A destroy that finds no state must not suggest that the cluster is gone. */
class DestroyWithoutStateTest {
    @Test
    void names_what_exists_although_the_state_is_lost(@TempDir Path directory) throws IOException {
        FakeFleetCli cli = new FakeFleetCli(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        cli.expect(0, "apply", "-auto-approve");
        Files.move(cli.file(".skep"), cli.file("lost"));

        ExpectedWarnings.assertRaised(
                HostWarnings.RESOURCE_NOT_DESTROYED,
                cli.expect(0, "destroy", "-auto-approve").out());
    }
}
