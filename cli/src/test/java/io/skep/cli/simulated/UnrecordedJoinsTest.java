package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulation.Trial;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Tests an apply that is killed after a host joins the swarm but before the join is recorded in the state, followed by
 * an apply of a different topology.
 */
class UnrecordedJoinsTest {

    private static final String THREE = "alpha=manager bravo=manager charlie=manager ";

    @Test
    void upgrades_an_unrecorded_manager_before_updating_the_swarm() throws Exception {
        Operation killed = killedOnce(List.of(), THREE + ":version=27.5", nodes(3));

        assertThat(said(killed, THREE + ":version=28.5 :task_history_limit=7"))
                .containsSubsequence(
                        "Check bravo after its engine restart",
                        "Drain charlie before its engine restarts",
                        "Check charlie after its engine restart",
                        "Drain alpha before its engine restarts",
                        "Update the swarm's settings");
    }

    @Test
    void unlocks_an_unrecorded_manager_after_its_upgrade() throws Exception {
        Operation killed = killedOnce(List.of(), THREE + ":version=27.5 :autolock=true", nodes(3));

        assertThat(said(killed, THREE + ":version=28.5 :autolock=true"))
                .containsSubsequence("Drain charlie before its engine restarts", "Unlock charlie");
    }

    @Test
    void finds_a_swarm_initialized_in_place_of_an_unrecorded_one() throws Exception {
        Operation first = killedOnce(List.of(), "alpha=manager", nodes(1));
        Operation second = killedOnce(
                List.of(first), "bravo=manager", trial -> trial.world().swarms().size() == 2);

        assertThat(new Scenario(List.of(first, second)).play("unrecorded")).isEmpty();
    }

    @Test
    void applies_the_current_settings_to_an_unrecorded_swarm() throws Exception {
        Operation killed = killedOnce(List.of(), "alpha=manager", nodes(1));
        // This apply is killed immediately, so the one after it must leave nothing to do.
        Operation next = new Operation("apply", "alpha=manager :task_history_limit=7", 1, "");

        assertThat(new Scenario(List.of(killed, next)).play("unrecorded")).isEmpty();
    }

    @Test
    void joins_the_third_manager_before_an_upgrade_and_updates_settings_after_it() throws Exception {
        Operation killed = killedOnce(List.of(), THREE + ":version=27.5", nodes(2));

        assertThat(said(killed, THREE + ":version=28.5 :task_history_limit=7"))
                .containsSubsequence(
                        "Join charlie as manager",
                        "Drain bravo before its engine restarts",
                        "Check alpha after its engine restart",
                        "Update the swarm's settings");
    }

    @Test
    void checks_the_unlock_key_before_restarting_the_only_manager() throws Exception {
        Operation killed = killedOnce(List.of(), THREE + ":version=27.5 :autolock=true", nodes(1));

        assertThat(said(killed, THREE + ":version=28.5 :autolock=true"))
                .containsSubsequence("Check that alpha can be unlocked", "Drain alpha before its engine restarts", "Unlock alpha");
    }

    private static Predicate<Trial> nodes(int count) {
        return trial -> trial.world().swarms().stream()
                .anyMatch(swarm -> swarm.objects("nodes").size() >= count);
    }

    /**
     * Returns an apply of the shape that is killed at the earliest point where the condition holds. Uses a binary
     * search to find that point.
     */
    private static Operation killedOnce(List<Operation> before, String shape, Predicate<Trial> so)
            throws InterruptedException {
        int early = 0;
        int late = 1024;
        while (late - early > 1) {
            int between = (early + late) / 2;
            try (Trial trial = new Trial("unrecorded")) {
                for (Operation operation : before) {
                    trial.perform(operation);
                }
                trial.perform(new Operation("apply", shape, between, ""));
                if (so.test(trial)) {
                    late = between;
                } else {
                    early = between;
                }
            }
        }
        assertThat(late).as("kill point").isLessThan(1024);
        return new Operation("apply", shape, late, "");
    }

    /**
     * Runs the killed apply and then an apply of the shape, which must complete. Returns the output of the second
     * apply.
     */
    private static List<String> said(Operation killed, String shape) throws InterruptedException {
        try (Trial trial = new Trial("unrecorded")) {
            trial.perform(killed);
            trial.said().clear();
            Trial.Ending ending = trial.perform(Operation.apply(Shape.of(shape)));
            assertThat(ending.complete())
                    .as("%s %s", ending.refusal(), trial.said())
                    .isTrue();
            assertThat(trial.misdeeds()).isEmpty();
            return trial.said();
        }
    }
}
