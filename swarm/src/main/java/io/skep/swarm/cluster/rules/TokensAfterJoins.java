package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.swarm.node.membership.RotateJoinTokens;
import io.skep.swarm.service.rules.Ordering;
import java.util.List;

/** Rotates the join tokens only after every node in the plan has joined with the old ones. A join that has to come later reads the new ones. */
public final class TokensAfterJoins implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.SWARM;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (Node rotation : Ordering.stepsOf(graph, RotateJoinTokens.class)) {
            Ordering.stepsWith(graph, Effect.JoinsSwarm.class).forEach(join -> graph.prefer(rotation, join));
        }
        return List.of();
    }
}
