package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulation.Trial;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** An apply is killed between a host's becoming a node and the record of it, and the next one wants something else. */
class UnrecordedJoinsTest {

    private static final String THREE = "alpha=manager bravo=manager charlie=manager ";

    @Test
    void such_a_manager_has_its_turn_in_an_upgrade_before_the_swarm_is_changed() throws Exception {
        Operation killed = killedOnce(List.of(), THREE + ":version=27.5", nodes(3));

        assertThat(said(killed, THREE + ":version=28.5 :task_history_limit=7"))
                .containsSubsequence(
                        "Check bravo with its restarted engine",
                        "Drain charlie for its engine",
                        "Check charlie with its restarted engine",
                        "Drain alpha for its engine",
                        "Change the swarm's settings");
    }

    @Test
    void such_a_manager_is_unlocked_after_its_upgrade() throws Exception {
        Operation killed = killedOnce(List.of(), THREE + ":version=27.5 :autolock=true", nodes(3));

        assertThat(said(killed, THREE + ":version=28.5 :autolock=true"))
                .containsSubsequence("Drain charlie for its engine", "Unlock charlie");
    }

    @Test
    void a_swarm_that_was_begun_in_the_place_of_such_a_one_is_found() throws Exception {
        Operation first = killedOnce(List.of(), "alpha=manager", nodes(1));
        Operation second = killedOnce(
                List.of(first), "bravo=manager", trial -> trial.world().swarms().size() == 2);

        assertThat(new Scenario(List.of(first, second)).play("unrecorded")).isEmpty();
    }

    @Test
    void such_a_swarm_gets_the_settings_that_are_wanted_by_now() throws Exception {
        Operation killed = killedOnce(List.of(), "alpha=manager", nodes(1));
        // Killed at once: the apply after it is the one that must leave nothing to do.
        Operation next = new Operation("apply", "alpha=manager :task_history_limit=7", 1, "");

        assertThat(new Scenario(List.of(killed, next)).play("unrecorded")).isEmpty();
    }

    @Test
    void the_third_manager_comes_before_an_upgrade_and_the_settings_after_it() throws Exception {
        Operation killed = killedOnce(List.of(), THREE + ":version=27.5", nodes(2));

        assertThat(said(killed, THREE + ":version=28.5 :task_history_limit=7"))
                .containsSubsequence(
                        "Join charlie as manager",
                        "Drain bravo for its engine",
                        "Check alpha with its restarted engine",
                        "Change the swarm's settings");
    }

    @Test
    void the_only_manager_so_far_is_restarted_into_its_lock_only_with_its_key() throws Exception {
        Operation killed = killedOnce(List.of(), THREE + ":version=27.5 :autolock=true", nodes(1));

        assertThat(said(killed, THREE + ":version=28.5 :autolock=true"))
                .containsSubsequence("Check that alpha can be unlocked", "Drain alpha for its engine", "Unlock alpha");
    }

    private static Predicate<Trial> nodes(int count) {
        return trial -> trial.world().swarms().stream()
                .anyMatch(swarm -> swarm.objects("nodes").size() >= count);
    }

    /** The apply of a shape that is killed at the first moment at which something is so. */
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
        assertThat(late).as("the moment").isLessThan(1024);
        return new Operation("apply", shape, late, "");
    }

    /** What the next apply says, which reaches its goal. */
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
