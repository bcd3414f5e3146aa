package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan with {@code -target} never leaves a node outside the firewalls. */
class FirewallTargetsTest {
    @TempDir
    private Path directory;

    @Test
    void a_target_includes_the_members_that_admit_the_nodes() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.edit("driver \"simulated\" {}", "driver \"simulated\" {}\n firewall {}");
        fleet.runSuccessfully("apply", "-auto-approve", "-target=firewall.*");
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        fleet.edit("count = 2", "count = 3");
        fleet.runSuccessfully("apply", "-auto-approve", "-target=node.w[2]");
        assertThat(fleet.runSuccessfully("state", "list")).contains("firewall_member.w[2]");
    }
}
