package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyResults;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeEngine;
import io.skep.swarm.node.membership.GossipFence;
import io.skep.swarm.node.model.FormerMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The hosts whose nodes were removed while they were cut off, and that answer again. Such a host never learns of its
 * removal, and goes on serving with its old tasks. It has no node resource any more, so the swarm's update makes it leave.
 */
public record ReturnedHosts(List<Address> hosts) implements SurveyResults.WithDifferences {
    public static final Survey<?> SURVEY = Survey.ofRefresh(ReturnedHosts.class, ReturnedHosts::find);

    @Override
    public List<Difference> differences(Address address) {
        Value names = Values.texts(hosts.stream().map(Address::label).toList());
        return address.equals(Cluster.ADDRESS)
                ? List.of(new Difference("former_nodes", names, Value.NOTHING, /* forcesReplacement= */ false))
                : List.of();
    }

    private static Optional<ReturnedHosts> find(ReadContext context, SurveyScope scope)
            throws RemoteException, InterruptedException {
        Set<Address> nodes = scope.desired().apply(Kinds.NODE).keySet();
        List<Address> hosts = new ArrayList<>();
        for (Address engine : scope.desired().apply(Kinds.ENGINE).keySet()) {
            if (!nodes.contains(engine.node())
                    && context.outputs(engine.node()).entries().isEmpty()
                    && context.observed(engine) instanceof Observed.Present present
                    && NodeEngine.of(present.values()).running()
                    && hasReturned(context, engine.host())) {
                hosts.add(engine.host());
            }
        }
        return hosts.isEmpty() ? Optional.empty() : Optional.of(new ReturnedHosts(hosts));
    }

    /** The fence shows that skep removed the node. Without one, the host may run a copy that its owner has restored. */
    private static boolean hasReturned(ReadContext context, Address host) throws RemoteException, InterruptedException {
        Optional<Managers.SearchResult.Reached> manager = Managers.remembered(context);
        if (manager.isEmpty()) {
            return false;
        }
        Membership membership = Membership.of(HostEngines.reader(context, host));
        return FormerMember.detect(context, host.node(), membership, manager.get())
                        .isPresent()
                && GossipFence.stands(
                        membership.address(), manager.get().engine().nodes());
    }

    /** Ends the old tasks of a host, and keeps their named volumes. */
    public record Leave(Address address, Address host) implements ClusterStep.OnHost {

        @Override
        public String title() {
            return "Make " + host.label() + " leave the swarm, which has removed its node";
        }

        @Override
        public List<Effect> effects(PlanContext context) {
            return List.of(new Effect.EndsMembership(host.node()));
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            FormerMember.leave(context, host.node(), Membership.of(HostEngines.api(context, host)));
            return Entries.NONE;
        }
    }
}
