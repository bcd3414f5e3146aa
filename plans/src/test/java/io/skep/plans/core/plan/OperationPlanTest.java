package io.skep.plans.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that an operation's plan runs its steps in sequence and changes no stored spec. */
class OperationPlanTest {

    private static final State STATE =
            new State("lineage", 7, "shop", new TreeMap<>(), new TreeMap<>(Map.of("url", Values.text("http://a"))));

    private record FakeStep(Address address, String title) implements Step.Harmless {
        @Override
        public Address target() {
            return address;
        }

        @Override
        public Entries run(ApplyContext context) {
            return Entries.NONE;
        }
    }

    @Test
    void chains_the_steps_and_completes_no_change() {
        Address swarm = Address.of("swarm", "cluster");

        Plan plan = OperationPlan.of(STATE, List.of(new FakeStep(swarm, "One"), new FakeStep(swarm, "Two")));

        assertThat(plan.steps()).extracting(PlannedStep::id).containsExactly("operation/1", "operation/2");
        assertThat(plan.steps().getFirst().predecessors()).isEmpty();
        assertThat(plan.steps().getLast().predecessors()).containsExactly("operation/1");
        assertThat(plan.steps())
                .noneMatch(PlannedStep::completesChange)
                .allMatch(step -> step.status() == ResourceStatus.SETTLED);
    }

    @Test
    void keeps_the_lineage_serial_and_outputs_of_the_state() {
        Plan plan = OperationPlan.of(STATE, List.of());

        assertThat(plan.lineage()).isEqualTo("lineage");
        assertThat(plan.serial()).isEqualTo(7);
        assertThat(plan.outputs()).containsKey("url");
        assertThat(plan.changes()).isEmpty();
        assertThat(plan.desired()).isEmpty();
    }
}
