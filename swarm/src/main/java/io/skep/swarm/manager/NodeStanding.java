package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;

/**
 * Whether a node serves its swarm, as the refresh found it. Each question narrows the one of {@link #isMember}.
 *
 * @param host the condition of the node's host
 * @param node the result of reading the node
 */
public record NodeStanding(Reachability host, Observed node) {

    public static NodeStanding of(PlanContext context, Address node) {
        return new NodeStanding(context.reachability(node.host()), context.observed(node));
    }

    public static NodeStanding of(ReadContext context, Address node) {
        return new NodeStanding(context.reachability(node.host()), context.observed(node));
    }

    /** Returns whether the managers list the node, and its host has not left the swarm. The host need not answer. */
    public boolean isMember() {
        return node instanceof Observed.Present present
                && ObservedNode.of(present.values()).joined();
    }

    /** Returns whether the swarm counts on this member for tasks. While it is down, it counts against {@code upgrade.batch}. */
    public boolean isInService() {
        return isMember()
                && node instanceof Observed.Present present
                && !NodeSpec.of(present.values()).isDrained();
    }

    /** Returns whether this member works now: its engine answers, and is not locked. */
    public boolean serves() {
        return isUnlockedMember() && host.engineAnswers();
    }

    /** Returns whether this member works once an apply has started what is stopped. It may then count toward the quorum. */
    public boolean canServe() {
        return isUnlockedMember()
                && switch (host) {
                    case Reachability.Answering _, Reachability.EngineDown _, Reachability.Stopped _ -> true;
                    // Such a host proves nothing against the managers' report.
                    case Reachability.WithoutEngine _, Reachability.Unreadable _ -> true;
                    case Reachability.Silent _, Reachability.Lost _, Reachability.Absent _, Reachability.Unknown _ ->
                        false;
                };
    }

    private boolean isUnlockedMember() {
        return node instanceof Observed.Present present
                && ObservedNode.of(present.values()).isWorking();
    }
}
