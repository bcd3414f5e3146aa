package io.skep.swarm.node.model;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.diff.ForeignObjects;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.OwningWorkspace;
import io.skep.swarm.manager.SwarmDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Explains a host that is in a swarm which the state does not know, and says what to do. Usually another state manages
 * that swarm, so the advice to use that state comes before the advice to leave the swarm.
 */
public final class ForeignSwarm {
    private static final String ADD_STACK =
            "in its directory, run `skep init -compose=FILE -site=DOMAIN=SERVICE:PORT`, and apply there.";
    private static final String SHARE_STATE =
            "share the state that is there: add a backend to the topology, and migrate that state to it (docs/guides/state.md).";

    private static final String FIND_OWNER =
            "If this topology was applied from another directory or machine, " + SHARE_STATE
                    + " If another topology owns the swarm, add this application to that one: " + ADD_STACK
                    + " Continue only if no such state exists.";

    /** The steps for a swarm that has this topology's name. Its state can be had, so no host needs to leave by hand. */
    private static final List<NextStep> WITHOUT_ITS_STATE = List.of(
            ForeignObjects.RECOVER_IF_LOST,
            ForeignObjects.SHARE_IF_ELSEWHERE,
            NextStep.manual("If another topology of the same name owns the swarm, add this application to that one: "
                    + ADD_STACK),
            NextStep.manual("To give the swarm up instead, run `skep destroy` with its state."));

    private ForeignSwarm() {}

    public static Observed observe(ReadContext context, Address node, Membership membership)
            throws RemoteException, InterruptedException {
        Optional<String> owner = owner(context, membership);
        String swarm = owner.map(name -> "a swarm that another state of skep manages, as the topology \"" + name + "\"")
                .orElse("a swarm that skep did not create");
        return new Observed.Foreign(
                node.label() + " is in " + swarm + " (" + membership.describeState() + ")",
                nextSteps(context, node, membership, owner));
    }

    private static List<NextStep> nextSteps(
            ReadContext context, Address node, Membership membership, Optional<String> owner)
            throws RemoteException, InterruptedException {
        List<NextStep> ofWorkspace = new ArrayList<>(OwningWorkspace.steps(context, owner.orElse("")));
        if (!ofWorkspace.isEmpty()) {
            ofWorkspace.add(NextStep.manual("If \"" + owner.orElseThrow()
                    + "\" is a topology of its own, add this application to that one: " + ADD_STACK));
            return ofWorkspace;
        }
        if (!context.outputs(Kinds.SWARM).isEmpty()) {
            return SwarmDirectory.stepsToLeave(context, node, membership);
        }
        if (owner.equals(Optional.of(context.ownership().topology()))) {
            return WITHOUT_ITS_STATE;
        }
        if (owner.isPresent()) {
            return joinOwner(owner.get());
        }
        List<NextStep> steps = new ArrayList<>();
        steps.add(NextStep.manual(FIND_OWNER));
        steps.addAll(SwarmDirectory.stepsToLeave(context, node, membership));
        return steps;
    }

    /**
     * A topology's default name is that of its directory, so even a swarm with another name may belong to a copy of
     * this topology. No step is a command that ends the swarm, because someone would paste it.
     */
    private static List<NextStep> joinOwner(String owner) {
        return List.of(
                NextStep.manual("If this directory is a copy of the topology \"" + owner + "\", " + SHARE_STATE),
                NextStep.manual(
                        "A swarm belongs to one topology. To run another application on these servers, add its stack to the topology \""
                                + owner + "\": " + ADD_STACK),
                NextStep.manual("If that topology's state is lost, rebuild it with `skep recover` in its directory."),
                NextStep.manual("To give the swarm up instead, run `skep destroy` with its state."));
    }

    /**
     * Returns the name of the topology in the swarm's labels. Only a manager has those labels. For a worker, skep asks
     * one of its managers, if that manager is a host of this topology.
     */
    private static Optional<String> owner(ReadContext context, Membership membership) throws InterruptedException {
        if (membership.isManager()) {
            return labeledOwner(context, membership);
        }
        for (Address host : context.outputs(Kinds.HOST).keySet()) {
            HostOutputs outputs = HostOutputs.of(context.outputs(host));
            if (Stream.of(outputs.address(), outputs.privateAddress())
                    .flatMap(Optional::stream)
                    .anyMatch(membership.managers()::contains)) {
                try {
                    return labeledOwner(context, Membership.of(HostEngines.reader(context, host)));
                } catch (RemoteException e) {
                    context.progress(host.label() + " did not say who owns its swarm: " + FailureMessage.of(e));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> labeledOwner(ReadContext context, Membership manager) {
        JsonNode labels = manager.cluster().labels();
        boolean isOwn = labels.path(Ownership.LINEAGE_LABEL)
                .asString("")
                .equals(context.ownership().lineage());
        return Optional.of(labels.path(Ownership.TOPOLOGY_LABEL).asString(""))
                .filter(name -> !name.isEmpty() && !isOwn);
    }
}
