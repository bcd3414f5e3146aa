package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.LeaveCheck;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.Quorum;
import io.skep.swarm.service.ServiceType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes a host leave the swarm. A host that stays unreachable is skipped, and its node entry is removed anyway. When
 * the swarm is dissolved, the last manager is forced to leave, unless the swarm still runs services that skep neither
 * created nor imported.
 *
 * @param swarm whether the swarm stays or ends, as in {@link DemoteNode}
 */
public record LeaveSwarm(Address address, String swarm) implements Step {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Make " + address.label() + " leave the swarm";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Optional<Membership> before = LeaveCheck.membership(world, target());
        if (before.isEmpty() || before.get().inactive()) {
            return Entries.NONE;
        }
        Optional<String> recorded = NodeDocument.recordedId(world, address);
        boolean another = recorded.filter(before.get().nodeId()::equals).isEmpty();
        boolean unaware = before.get().unaware() && recorded.isPresent() && unheard(world, recorded.get());
        if (another && !unaware) {
            world.say(address.label() + " is now a different node, so it is left unchanged");
            return Entries.NONE;
        }
        EngineApi engine = HostEngines.act(world, address);
        Membership now = before.get();
        if (now.manager() && demoted(world, recorded.get())) {
            now = world.poll(
                    LIMIT,
                    address.label() + ": the demoted node did not stop acting as a manager",
                    () -> Optional.of(Membership.of(engine)).filter(own -> !own.manager()));
        }
        if (now.manager()) {
            last(world, engine, recorded.get());
        }
        boolean force = now.manager() || !now.active();
        engine.post(ApiPath.to("/swarm/leave").with("force", Boolean.toString(force)));
        return Entries.NONE;
    }

    /**
     * Returns whether the managers have lost contact with the node, in which case a host that cannot report its node ID
     * may be that node.
     */
    private static boolean unheard(ApplyContext world, String id) throws RemoteException, InterruptedException {
        return Managers.find(world) instanceof Managers.Found.Gone
                || Managers.act(world, manager -> manager.find(NodeDocument.route(id)))
                        .filter(entry -> NodeDocument.state(entry).equals("ready"))
                        .isEmpty();
    }

    /**
     * Returns whether the managers list the node as a worker. The node itself learns of its demotion a few seconds
     * later.
     */
    private static boolean demoted(ApplyContext world, String id) throws RemoteException, InterruptedException {
        return Managers.act(world, manager -> manager.find(NodeDocument.route(id)))
                .filter(entry -> !entry.has("ManagerStatus") && !NodeDocument.manager(entry))
                .isPresent();
    }

    private void last(ApplyContext world, EngineApi engine, String id) throws RemoteException, InterruptedException {
        Quorum quorum = Quorum.of(engine.list(ApiPath.to("/nodes")), id);
        if (swarm.equals(DemoteNode.SWARM_STAYS) || quorum.left() > 0) {
            throw new RemoteException(
                    "The manager " + address.label() + " cannot leave the swarm before it is demoted", false);
        }
        List<String> foreign = new ArrayList<>();
        for (ObjectNode service : engine.list(ApiPath.to("/services"))) {
            if (!ServiceType.ours(world, service)) {
                foreign.add(service.path("Spec").path("Name").asString("?"));
            }
        }
        if (!foreign.isEmpty()) {
            throw new RemoteException(
                    "Cannot dissolve the swarm on " + address.label() + ": it runs services that skep does not manage: " + String.join(", ", foreign) + ". Remove them first with `docker service rm`",
                    false);
        }
    }
}
