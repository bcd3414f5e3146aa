package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that an apply never leaves a manager locked without a known unlock key. */
class AutolockTest {

    private static final String ON = "autolock = true";
    private static final String ROTATED = ON + "  rotate { unlock_key = 2 }";

    private final FakePace pace = new FakePace();
    private final Path directory;
    private final SimulatedWorld context;
    private SimulatedSkep skep;

    AutolockTest(@TempDir Path directory) {
        this.directory = directory;
        this.context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, Fate.KIND);
        this.skep = new SimulatedSkep(directory, context, pace);
    }

    @Test
    void upgrading_the_only_manager_requires_its_unlock_key() throws Exception {
        applied(1, "27.5", ON);
        write(1, "28.5", ON);

        assertThat(typed(0, "plan")).contains("The manager will be locked after the restart", "SKEP_UNLOCK_KEY");
        assertThat(failed()).contains("SKEP_UNLOCK_KEY is not set").doesNotContain("Drain m");
        give("SWMKEY-1-wrong");
        assertThat(failed()).contains("SKEP_UNLOCK_KEY is not the swarm's key").doesNotContain("Drain m", "SWMKEY");
        assertThat(context.engine("m-0").member().state()).isEqualTo("active");

        give(swarm().unlockKey() + "\n");
        assertThat(applied(1, "28.5", ON)).contains("Unlock m-0").doesNotContain("SWMKEY");
    }

    @Test
    void managers_are_unlocked_after_their_upgrade_also_by_the_plan_that_turns_autolock_off() throws Exception {
        applied(3, "27.5", ON);

        assertThat(applied(3, "28.5", "autolock = false"))
                .containsSubsequence("Unlock m-1", "Unlock m-2", "Unlock m-0", "Update the swarm's settings");
    }

    @Test
    void upgrades_managers_only_after_the_swarm_is_back_in_the_state() throws Exception {
        applied(3, "27.5", ON);
        typed(0, "state", "rm", "swarm.cluster", "node.m[0]", "node.m[1]", "node.m[2]");
        write(3, "28.5", ON);

        assertThat(failed()).contains("Several managers would be down at once");
        applied(3, "27.5", ON);
        applied(3, "28.5", ON);
    }

    @Test
    void engines_of_managers_are_not_upgraded_without_their_nodes() throws Exception {
        applied(3, "27.5", ON);
        write(3, "28.5", ON);

        assertThat(typed(8, "apply", "-auto-approve", "-target=engine.m"))
                .contains("A manager would stay locked", "-target='node.m[0]'");
    }

    @Test
    void unlocks_a_locked_manager_before_rotating_the_key() throws Exception {
        applied(3, "27.5", ON);
        reboot("m-1");

        assertThat(applied(3, "27.5", ROTATED)).containsSubsequence("Unlock m-1", "Update the swarm's settings");
    }

    @Test
    void unlocks_a_manager_that_missed_a_key_rotation_with_the_previous_key() throws Exception {
        applied(3, "27.5", ON);
        String former = swarm().unlockKey();
        missed(ROTATED);

        assertThat(failed()).contains("Set SKEP_UNLOCK_KEY to the previous key");
        give(former);
        assertThat(applied(3, "27.5", ROTATED)).doesNotContain("Join m-1");
    }

    @Test
    void a_manager_that_was_locked_when_autolock_was_disabled_rejoins() throws Exception {
        applied(3, "27.5", ON);
        missed("autolock = false");

        assertThat(applied(3, "27.5", "autolock = false")).contains("Join m-1 as manager");
        assertThat(swarm().objects("nodes")).hasSize(3);
    }

    /** Changes the swarm's settings while the engine on {@code m-1} is locked. */
    private void missed(String settings) throws Exception {
        reboot("m-1");
        write(3, "27.5", settings);
        typed(0, "apply", "-auto-approve", "-target=swarm.cluster");
    }

    private void reboot(String host) throws InterruptedException {
        context.reboot(host, Duration.ofSeconds(1));
        pace.pause(Duration.ofSeconds(30));
    }

    private void give(String key) {
        skep = skep.with(Map.of("SKEP_UNLOCK_KEY", key));
    }

    private FakeSwarm swarm() {
        return context.swarms().iterator().next();
    }

    /** Applies the topology, asserts that the next plan is empty, and returns the output of the apply. */
    private String applied(int managers, String version, String settings) throws IOException {
        write(managers, version, settings);
        String said = typed(0, "apply", "-auto-approve");
        typed(0, "plan", "-detailed-exitcode");
        return said;
    }

    private String failed() {
        Left left = skep.type("apply", "-auto-approve");
        assertThat(left.exit()).isNotZero();
        return left.out() + left.err();
    }

    private void write(int managers, String version, String settings) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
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

    private String typed(int exit, String... words) {
        Left left = skep.type(words);
        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(exit);
        return left.out() + left.err();
    }
}
