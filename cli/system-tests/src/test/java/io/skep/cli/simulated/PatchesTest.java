package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rolling upgrades of the system packages on engine hosts, and uninstalling engines on request. */
class PatchesTest {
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

    @TempDir
    private Path directory;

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
        SimulatedSkep skep = new SimulatedSkep(directory, new FakePace());
        assertThat(skep.run("state", "rm", "engine.node[\"alpha\"]").exit()).isZero();
        String settings = "patch_level = \"1\"  reboot = \"always\"";
        Files.writeString(directory.resolve("main.hcl"), FLEET.replace("SETTINGS", settings));

        assertThat(skep.run("apply", "-auto-approve").out())
                .contains("alpha is already in a swarm")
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

    private String applyAndVerify(String topology, String settings) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), topology.replace("SETTINGS", settings));
        SimulatedSkep skep = new SimulatedSkep(directory, new FakePace());
        RunResult result = skep.run("apply", "-auto-approve");
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(skep.run("plan").out()).contains("No changes.");
        return result.out();
    }
}
