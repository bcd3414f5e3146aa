package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.membership.OverlayProbe;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes a snapshot of the services before a node is drained, as the baseline for later checks. If an earlier run took a
 * snapshot and left the node drained, that snapshot is kept, because the services may now be missing the tasks that the
 * drain stopped. Changes nothing in the swarm.
 */
public record SnapshotServices(Address address) implements Step {

    /**
     * The desired states of a task that is supposed to run. A replacement task stays ready during the restart delay
     * after a failure.
     */
    private static final Set<String> MEANT = Set.of("running", "ready");

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Record the status of services before draining " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Optional<String> id = NodeDocument.recordedId(world, address);
        if (id.isEmpty() || Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        Optional<ObjectNode> entry = Managers.act(world, manager -> manager.find(NodeDocument.route(id.get())));
        if (entry.isEmpty()) {
            return Entries.NONE;
        }
        String availability = entry.get().path("Spec").path("Availability").asString("");
        boolean drained = !availability.equals("active")
                && PreDrainSnapshot.in(world.outputs(address))
                        .filter(earlier -> !earlier.availability().equals(availability))
                        .isPresent();
        if (drained) {
            world.say(address.label() + " was left drained by an earlier run. Services must return to their status before that drain");
            return Entries.NONE;
        }
        List<ReplicaStatus> services = Managers.act(world, manager -> ReplicaStatus.of(manager, world));
        services.stream()
                .filter(ReplicaStatus::lacking)
                .forEach(each ->
                        world.say("warning: service " + each.shown() + " even before " + address.label() + " is drained"));
        return PreDrainSnapshot.of(
                        id.get(),
                        availability,
                        services,
                        notRunningHere(world, id.get()),
                        OverlayProbe.from(world, address) == OverlayProbe.Outcome.CARRIED)
                .outputs();
    }

    /**
     * Returns the IDs of services with a task on the node that should run but does not, or that is waiting to be
     * restarted. This is the only way to detect degraded global services.
     */
    private SortedSet<String> notRunningHere(ApplyContext world, String id) throws RemoteException, InterruptedException {
        TreeSet<String> services = new TreeSet<>();
        List<ObjectNode> tasks =
                Managers.act(world, manager -> manager.list(ApiPath.to("/tasks").filtered(Map.of("node", List.of(id)))));
        for (ObjectNode task : tasks) {
            if (MEANT.contains(task.path("DesiredState").asString("")) && !ReplicaStatus.runs(task)) {
                String service = task.path("ServiceID").asString("");
                if (services.add(service)) {
                    world.say("warning: a task of " + name(world, service) + " on " + address.label() + " is " + ReplicaStatus.shown(task) + " even before the node is drained");
                }
            }
        }
        return services;
    }

    private static String name(ApplyContext world, String service) throws RemoteException, InterruptedException {
        return Managers.act(world, manager -> manager.find(ApiPath.to("/services", service)))
                .map(found -> "service " + found.path("Spec").path("Name").asString(service))
                .orElse("service " + service);
    }
}
