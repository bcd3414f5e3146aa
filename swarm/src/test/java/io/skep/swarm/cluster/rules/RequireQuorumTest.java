package io.skep.swarm.cluster.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.Fleet;
import io.skep.swarm.fake.TestStepGraph;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.membership.RotateJoinTokens;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which plans are rejected when manager hosts are missing. */
class RequireQuorumTest {

    private static final Observed UNREACHABLE = new Observed.Unreachable("no leader");

    private static List<Diagnostic> applyRule(Observed swarm, Set<String> lostHosts) {
        FakePlanContext context = new FakePlanContext().withObserved(Cluster.ADDRESS, swarm);
        for (String name : List.of("a", "b", "c")) {
            Address node = Fleet.node(name);
            context.withDesired(node, Fleet.spec("manager")).withObserved(node, swarm);
            if (!lostHosts.contains(name)) {
                context.withObserved(node.as("host"), new Observed.Present(Entries.NONE, Entries.NONE));
            }
        }
        context.withDesired(Fleet.node("w"), Fleet.spec("worker")).withObserved(Fleet.node("w"), swarm);
        return new TestStepGraph()
                .with(List.of(new RotateJoinTokens(Fleet.node("a"))))
                .applyRules(context, new RequireQuorum());
    }

    @Test
    void rejects_a_plan_when_two_of_three_managers_are_lost() {
        assertThat(applyRule(UNREACHABLE, Set.of("b", "c"))).singleElement().satisfies(error -> {
            assertThat(error.severity()).isEqualTo(Severity.ERROR);
            assertThat(error.detail()).contains("The hosts of 2 of 3 managers are missing or being replaced (b, c)");
            assertThat(NextStep.of(error)).containsExactly(NextStep.skep("swarm", "recover"));
        });
    }

    @Test
    void allows_a_plan_when_one_or_all_managers_are_lost_or_the_swarm_is_reachable() {
        assertThat(applyRule(UNREACHABLE, Set.of("b"))).isEmpty();
        assertThat(applyRule(UNREACHABLE, Set.of("a", "b", "c"))).isEmpty();
        assertThat(applyRule(new Observed.Present(Entries.NONE, Entries.NONE), Set.of("b", "c")))
                .isEmpty();
    }

    @Test
    void allows_a_plan_without_steps() {
        FakePlanContext context = new FakePlanContext().withObserved(Cluster.ADDRESS, UNREACHABLE);
        assertThat(new TestStepGraph().applyRules(context, new RequireQuorum())).isEmpty();
    }
}
