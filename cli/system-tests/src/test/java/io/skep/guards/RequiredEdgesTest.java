package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.order.NeedRule;
import org.junit.jupiter.api.Test;

/** A preferred edge is dropped in silence, so a rule that claims the rank of a need must not be able to add one. */
class RequiredEdgesTest {

    @Test
    void only_rules_that_cannot_prefer_an_edge_have_the_stage_of_needs() {
        assertThat(Components.real().rules().ordering())
                .filteredOn(rule -> rule.stage() == OrderRule.Stage.NEEDS)
                .isNotEmpty()
                .allMatch(NeedRule.class::isInstance);
    }
}
