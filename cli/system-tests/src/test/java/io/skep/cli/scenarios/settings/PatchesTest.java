package io.skep.cli.scenarios.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.provision.warning.EngineWarnings;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests rolling upgrades of the system packages on engine hosts, and uninstalling engines on request. */
class PatchesTest extends CommandFixture {
    private static final String FLEET = """
            skep { name = "shop" }
            host "node" {
              for_each = { alpha = "manager", bravo = "worker", charlie = "worker" }
              name     = each.key
              driver "simulated" {}
              engine { SETTINGS }
              swarm { role = each.value }
            }
            """;

    private static final String SINGLE_HOST = """
            host "alpha" {
              driver "simulated" {}
              SETTINGS
            }
            """;

    @Test
    void applies_a_new_patch_level_once_and_one_host_at_a_time() throws IOException {
        applyAndVerify(FLEET, "");

        String output = applyAndVerify(FLEET, "patch_level = \"2026-12\"  reboot = \"always\"");

        assertThat(output)
                .containsSubsequence(Stream.of("bravo", "charlie", "alpha")
                        .flatMap(host -> Stream.of(
                                "Drain " + host,
                                "rebooting " + host,
                                "Check " + host + " after its engine restart: done"))
                        .toList());
        assertThat(applyAndVerify(FLEET, "patch_level = \"2026-12\"")).doesNotContain("Drain", "Upgrade the system");
        assertThat(applyAndVerify(FLEET, "patch_level = \"2027-01\""))
                .contains("Upgrade the system")
                .doesNotContain("rebooting");
        assertThat(applyAndVerify(FLEET, "on_destroy = \"uninstall\"")).doesNotContain("Drain", "Upgrade the system");
    }

    @Test
    void defers_patching_a_swarm_member_whose_engine_is_not_in_the_state() throws IOException {
        applyAndVerify(FLEET, "");
        succeed("state", "rm", "engine.node[\"alpha\"]");
        String settings = "patch_level = \"1\"  reboot = \"always\"";
        writeTopology(FLEET.replace("SETTINGS", settings));

        String output = unwrappedOutput(0, "apply", "-auto-approve");
        ExpectedWarnings.assertRaised(EngineWarnings.RESTART_POSTPONED, output);
        assertThat(output)
                .contains("alpha is already in a swarm")
                .containsSubsequence("Apply complete", "Work may be left:")
                .doesNotContain("rebooting alpha");
        assertThat(applyAndVerify(FLEET, settings)).containsSubsequence("Drain alpha", "rebooting alpha");
    }

    @Test
    void uninstalls_an_engine_according_to_the_last_applied_on_destroy() throws IOException {
        applyAndVerify(SINGLE_HOST, "engine { on_destroy = \"uninstall\" }");
        applyAndVerify(SINGLE_HOST, "engine {}");
        assertThat(applyAndVerify(SINGLE_HOST, "")).doesNotContain("Uninstall");

        applyAndVerify(SINGLE_HOST, "engine {}");
        applyAndVerify(SINGLE_HOST, "engine { on_destroy = \"uninstall\" }");
        assertThat(applyAndVerify(SINGLE_HOST, ""))
                .contains("Uninstall Docker Engine on alpha: done", "remain in /var/lib/docker");
    }

    @Test
    void the_plan_says_that_packages_may_restart_their_services() throws IOException {
        applyAndVerify(SINGLE_HOST, "engine {}");

        assertThat(applyAndVerify(SINGLE_HOST, "engine { patch_level = \"1\"  reboot = \"never\" }"))
                .containsSubsequence("an upgraded package may restart its own service", "Plan:");
    }

    private String applyAndVerify(String topology, String settings) throws IOException {
        writeTopology(topology.replace("SETTINGS", settings));
        RunResult result = expect(0, "apply", "-auto-approve");
        assertThat(skep.run("plan").out()).contains("No changes.");
        return result.out();
    }
}
