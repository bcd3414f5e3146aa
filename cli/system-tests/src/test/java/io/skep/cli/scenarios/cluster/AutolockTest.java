package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that an apply never leaves a manager locked without a known unlock key. */
@Tag("long")
class AutolockTest extends FleetFixture {

    private static final String AUTOLOCK_ON = "autolock = true";
    private static final String KEY_ROTATED = AUTOLOCK_ON + "  rotate { unlock_key = 2 }";

    @Test
    void upgrading_the_only_manager_requires_its_unlock_key() throws Exception {
        applyTopology(1, "27.5", AUTOLOCK_ON);
        writeTopology(1, "28.5", AUTOLOCK_ON);

        assertThat(output(0, "plan")).contains("The manager m-0 will be locked after the restart", "SKEP_UNLOCK_KEY");
        assertThat(applyExpectingFailure())
                .contains("SKEP_UNLOCK_KEY is not set")
                .doesNotContain("Drain m");
        setUnlockKey("SWMKEY-1-wrong");
        assertThat(applyExpectingFailure())
                .contains("SKEP_UNLOCK_KEY is not the swarm's key")
                .doesNotContain("Drain m", "SWMKEY");
        assertThat(world.engine("m-0").member().state()).isEqualTo("active");

        setUnlockKey(swarm().unlockKey() + "\n");
        assertThat(applyTopology(1, "28.5", AUTOLOCK_ON)).contains("Unlock m-0").doesNotContain("SWMKEY");
    }

    @Test
    void managers_are_unlocked_after_their_upgrade_also_by_the_plan_that_turns_autolock_off() throws Exception {
        applyTopology(3, "27.5", AUTOLOCK_ON);

        assertThat(applyTopology(3, "28.5", "autolock = false"))
                .containsSubsequence("Unlock m-1", "Unlock m-2", "Unlock m-0", "Update the swarm's settings");
    }

    @Test
    void upgrades_managers_only_after_the_swarm_is_back_in_the_state() throws Exception {
        applyTopology(3, "27.5", AUTOLOCK_ON);
        succeed("state", "rm", "swarm.cluster", "node.m[0]", "node.m[1]", "node.m[2]");
        writeTopology(3, "28.5", AUTOLOCK_ON);

        assertThat(applyExpectingFailure()).contains("Several managers would be down at once");
        applyTopology(3, "27.5", AUTOLOCK_ON);
        applyTopology(3, "28.5", AUTOLOCK_ON);
    }

    @Test
    void engines_of_managers_are_not_upgraded_without_their_nodes() throws Exception {
        applyTopology(3, "27.5", AUTOLOCK_ON);
        writeTopology(3, "28.5", AUTOLOCK_ON);

        assertThat(output(8, "apply", "-auto-approve", "-target=engine.m"))
                .contains("A manager would stay locked", "-target='node.m[0]'");
    }

    @Test
    void skep_keeps_the_current_key_and_unlocks_all_managers_with_it() throws Exception {
        Path copy = directory.resolve(".skep/keys/swarm_unlock_key");
        for (String settings : List.of(AUTOLOCK_ON, KEY_ROTATED)) {
            assertThat(applyTopology(1, "27.5", settings)).doesNotContain("SWMKEY", "Warning");
            assertThat(copy).hasContent(swarm().unlockKey());
            world.names().forEach(host -> world.engine(host).restart());
            assertThat(output(0, "swarm", "unlock")).contains("Unlocked m-0.").doesNotContain("SWMKEY");
        }

        applyTopology(1, "27.5", "autolock = false");
        assertThat(copy).doesNotExist();
        applyTopology(1, "27.5", AUTOLOCK_ON);
        assertThat(Files.getPosixFilePermissions(copy)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        output(0, "destroy", "-auto-approve");
        assertThat(copy).doesNotExist();
    }

    @Test
    void unlock_succeeds_although_the_first_manager_cannot_answer_without_a_quorum() throws Exception {
        applyTopology(3, "27.5", AUTOLOCK_ON);
        world.names().forEach(host -> world.engine(host).restart());

        setUnlockKey("SWMKEY-1-wrong");
        assertThat(output(1, "swarm", "unlock")).contains("rejected the unlock key", "Set SKEP_UNLOCK_KEY");
        setUnlockKey(swarm().unlockKey());
        assertThat(output(0, "swarm", "unlock")).contains("Unlocked m-0.", "Unlocked m-1.", "Unlocked m-2.");
    }

    @Test
    void unlocks_a_locked_manager_before_rotating_the_key() throws Exception {
        applyTopology(3, "27.5", AUTOLOCK_ON);
        reboot("m-1");

        assertThat(applyTopology(3, "27.5", KEY_ROTATED))
                .containsSubsequence("Unlock m-1", "Update the swarm's settings");
    }

    @Test
    void unlocks_a_manager_that_missed_a_key_rotation_with_the_previous_key() throws Exception {
        applyTopology(3, "27.5", AUTOLOCK_ON);
        String previousKey = swarm().unlockKey();
        changeSettingsWhileLocked(KEY_ROTATED);

        assertThat(applyExpectingFailure()).contains("Set SKEP_UNLOCK_KEY to the previous key");
        setUnlockKey(previousKey);
        assertThat(applyTopology(3, "27.5", KEY_ROTATED)).doesNotContain("Join m-1");
    }

    @Test
    void a_manager_that_was_locked_when_autolock_was_disabled_rejoins() throws Exception {
        applyTopology(3, "27.5", AUTOLOCK_ON);
        changeSettingsWhileLocked("autolock = false");

        assertThat(applyTopology(3, "27.5", "autolock = false")).contains("Join m-1 as manager");
        assertThat(swarm().objects("nodes")).hasSize(3);
    }

    /** Changes the swarm's settings while the engine on {@code m-1} is locked. */
    private void changeSettingsWhileLocked(String settings) throws Exception {
        reboot("m-1");
        writeTopology(3, "27.5", settings);
        succeed("apply", "-auto-approve", "-target=swarm.cluster");
    }

    private void reboot(String host) throws InterruptedException {
        world.reboot(host, Duration.ofSeconds(1));
        clock.pause(Duration.ofSeconds(30));
    }

    private void setUnlockKey(String key) {
        skep = skep.with(Map.of("SKEP_UNLOCK_KEY", key));
    }

    /** Applies the topology, asserts that the next plan is empty, and returns the output of the apply. */
    private String applyTopology(int managers, String version, String settings) throws IOException {
        writeTopology(managers, version, settings);
        String output = output(0, "apply", "-auto-approve");
        assertNoChanges();
        return output;
    }

    private String applyExpectingFailure() {
        RunResult result = skep.run("apply", "-auto-approve");
        assertThat(result.exit()).isNotZero();
        return result.out() + result.err();
    }

    private void writeTopology(int managers, String version, String settings) throws IOException {
        writeTopology("""
                skep { name = "shop" }
                host "m" {
                  count = %d
                  driver "simulated" {}
                  engine { version = "%s" }
                  swarm { role = "manager" }
                }
                swarm { %s }
                """.formatted(managers, version, settings));
    }
}
