package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import org.junit.jupiter.api.Test;

class NodeSpecTest {

    @Test
    void a_node_that_is_not_in_the_topology_is_neither_a_manager_nor_drained() {
        NodeSpec spec = NodeSpec.of(Entries.NONE);

        assertThat(spec.isManager()).isFalse();
        assertThat(spec.isActive()).isTrue();
    }

    @Test
    void a_node_works_unless_it_was_observed_to_have_left_or_to_be_locked() {
        assertThat(ObservedNode.of(Entries.NONE).isWorking()).isTrue();
        assertThat(ObservedNode.of(Entries.NONE.with("joined", Values.bool(false)))
                        .isWorking())
                .isFalse();
        assertThat(ObservedNode.of(Entries.NONE.with("locked", Values.bool(true)))
                        .isWorking())
                .isFalse();
    }
}
