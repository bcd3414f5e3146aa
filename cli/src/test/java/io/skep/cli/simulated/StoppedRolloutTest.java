package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.apply.ApplyResult;
import org.junit.jupiter.api.Test;

/** Tests that a rollout ends early on the first stop request or on any failed step. */
class StoppedRolloutTest {
    private static final Shape START = Shape.of("alpha=manager delta=worker echo=worker +web=2 :version=27.5");

    @Test
    void the_first_stop_request_interrupts_a_wait() throws Exception {
        try (Trial trial = new Trial("stopped-wait")) {
            trial.stopAt("ConvergeService");
            ApplyResult outcome = trial.perform(Operation.apply(START)).outcome().orElseThrow();
            assertThat(outcome.interrupted()).isTrue();
            assertThat(outcome.skipped()).anyMatch(step -> step.endsWith("ConvergeService"));
            trial.stopAt("");
            assertThat(trial.perform(Operation.apply(START)).complete()).isTrue();
        }
    }

    @Test
    void no_node_is_drained_after_an_unrelated_step_has_failed() throws Exception {
        try (Trial trial = new Trial("stopped-failure")) {
            Shape shape = Shape.of(START + " aaa=engine");
            trial.perform(Operation.apply(shape));
            trial.perform(new Operation("disk", "aaa", 0, ""));
            Trial.Ending ending = trial.perform(Operation.apply(shape.with("version", "28.5")));
            assertThat(ending.outcome().orElseThrow().failed())
                    .singleElement()
                    .matches(failure -> failure.address().label().equals("aaa"));
            assertThat(ending.begun()).noneMatch(step -> step.endsWith("MakeWay"));
        }
    }
}
