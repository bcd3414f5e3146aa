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
 * Removes what an earlier join of the same host left in the swarm where the host has gone before anybody recorded its node id, so
 * that no ghost stays: an entry that bears the host's name, is down, has got none of the labels that skep gives to a node last, and
 * is recorded for no node. Where a new leader does not know yet whether it is down, that is waited for. Planned only where a join was begun
 * and not seen to end.
 */
public record RemoveBrokenJoin(Address address) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Remove what an earlier join of " + address.label() + " left in the swarm";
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
                    "the managers do not know yet whether an earlier node of " + address.label() + " is down", true);
        }
        for (ObjectNode entry : left) {
            String id = entry.path("ID").asString("");
            if (NodeDocument.manager(entry)) {
                // A member of the Raft cannot be removed; this one is down, so that the majority does not hang on it.
                manager.revise(NodeDocument.route(id), NodeDocument.update(id), current -> current.put("Role", "worker"));
            }
            manager.delete(NodeDocument.route(id).with("force", "true"));
        }
        return Entries.NONE;
    }

    /**
     * The entries that earlier joins of a node's host left; among them those that may yet prove to be ready.
     *
     * @param own the id of the node that the host is now; empty where it is none
     */
    public static List<ObjectNode> left(EngineReader manager, ReadContext window, Address node, String own)
            throws RemoteException, InterruptedException {
        String host = Values.textOf(window.outputs(node.as("host")), "name").orElseGet(() -> node.label());
        Set<String> known = new TreeSet<>(Set.of(own));
        window.outputs("node").forEach((_, outputs) -> NodeDocument.id(outputs).ifPresent(known::add));
        return manager.list(ApiPath.to("/nodes")).stream()
                .filter(entry ->
                        left(entry, host) && !known.contains(entry.path("ID").asString("")))
                .toList();
    }

    private static boolean left(ObjectNode entry, String host) {
        return entry.path("Description").path("Hostname").asString("").equals(host)
                && !NodeDocument.state(entry).equals("ready")
                && entry.path("Spec").path("Labels").isEmpty();
    }
}
