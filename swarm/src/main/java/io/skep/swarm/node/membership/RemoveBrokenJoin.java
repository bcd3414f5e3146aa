package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.node.model.NodeDocument;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes the orphaned node entries of an earlier join whose host disappeared before its node ID was stored. An entry
 * is orphaned if it has the host's name, is down, has no labels (skep sets them last), and belongs to no node in the
 * state. If a new leader does not know yet whether the node is down, the step waits. It is planned only if a join was
 * started but not seen to finish.
 */
public record RemoveBrokenJoin(Address address) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Clean up after the interrupted join of " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        if (Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        String own = world.seen(address.as("host")) instanceof Observed.Absent
                ? ""
                : Membership.of(HostEngines.look(world, address)).nodeId();
        return Managers.act(world, manager -> removed(manager, left(manager, world, address, own)));
    }

    private Entries removed(EngineApi manager, List<ObjectNode> left) throws RemoteException, InterruptedException {
        if (!left.stream().map(NodeDocument::state).allMatch("down"::equals)) {
            throw new RemoteException(
                    "the managers do not know yet whether a previous node of " + address.label() + " is down", true);
        }
        for (ObjectNode entry : left) {
            String id = entry.path("ID").asString("");
            if (NodeDocument.manager(entry)) {
                // A Raft member must be demoted before it is removed. This one is down, so the quorum does not depend
                // on it.
                manager.revise(NodeDocument.route(id), NodeDocument.update(id), current -> current.put("Role", "worker"));
            }
            manager.delete(NodeDocument.route(id).with("force", "true"));
        }
        return Entries.NONE;
    }

    /**
     * Returns the entries that earlier joins of the node's host left behind, including those that may still turn out to
     * be ready.
     *
     * @param own the host's current node ID; empty if the host is not a node
     */
    public static List<ObjectNode> left(EngineReader manager, ReadContext window, Address node, String own)
            throws RemoteException, InterruptedException {
        String host = Values.textOf(window.outputs(node.as("host")), "name").orElseGet(() -> node.label());
        Set<String> known = new TreeSet<>(Set.of(own));
        window.outputs("node").forEach((_, outputs) -> NodeDocument.id(outputs).ifPresent(known::add));
        return manager.list(ApiPath.to("/nodes")).stream()
                .filter(entry ->
                        isOrphanOf(entry, host) && !known.contains(entry.path("ID").asString("")))
                .toList();
    }

    private static boolean isOrphanOf(ObjectNode entry, String host) {
        return entry.path("Description").path("Hostname").asString("").equals(host)
                && !NodeDocument.state(entry).equals("ready")
                && entry.path("Spec").path("Labels").isEmpty();
    }
}
